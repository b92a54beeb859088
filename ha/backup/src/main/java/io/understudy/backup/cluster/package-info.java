/** Backups of the whole cluster: the jobs that write and check archives, and their schedule. */
package io.understudy.backup.cluster;
