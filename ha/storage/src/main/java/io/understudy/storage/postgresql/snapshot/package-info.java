/**
 * Copies of PostgreSQL databases, made and loaded by the host's own {@code pg_dump} and {@code
 * pg_restore}.
 */
package io.understudy.storage.postgresql.snapshot;
