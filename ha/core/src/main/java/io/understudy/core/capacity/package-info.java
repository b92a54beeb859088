/** The rules for database connections and disk space that run out. */
package io.understudy.core.capacity;
