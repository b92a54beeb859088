/**
 * Replicated directories. The active node compares a directory with an index in numbered rounds and
 * sends the differences to the standby; see
 * docs/internals/decisions/0051-replicated-directories.md.
 */
package io.understudy.storage.directory;
