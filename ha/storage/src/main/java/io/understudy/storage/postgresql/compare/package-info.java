/** Compares the rows of two PostgreSQL databases. */
package io.understudy.storage.postgresql.compare;
