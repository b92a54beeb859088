/** The health checks of database connections and disk growth. */
package io.understudy.node.capacity;
