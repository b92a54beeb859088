/** Measures how far a standby's databases and directories are behind. */
package io.understudy.storage.backlog;
