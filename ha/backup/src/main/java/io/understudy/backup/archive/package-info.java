/** The encrypted archive of a whole cluster: its format, and rebuilding a node from it. */
package io.understudy.backup.archive;
