/** Restores the databases and directories of an archive, on a node or without one. */
package io.understudy.backup.restore;
