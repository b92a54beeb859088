/**
 * Copies of MariaDB databases, made and loaded by the host's own {@code mariadb-dump} and {@code
 * mariadb}.
 *
 * <p>MariaDB cannot rename a database. One statement moves all tables; views, triggers, routines
 * and events cannot be moved, so they travel as text in a table ({@link
 * io.understudy.batch.engine.mariadb.Definitions}) and are made anew where the tables arrive.
 */
package io.understudy.storage.mariadb.snapshot;
