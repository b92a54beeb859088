/** Copies of H2 databases, each a file that the service's process may have open. */
package io.understudy.storage.h2;
