/**
 * MariaDB, and what MySQL shares with it. {@link io.understudy.storage.mariadb.Dialect} has the
 * rest.
 */
package io.understudy.storage.mariadb;
