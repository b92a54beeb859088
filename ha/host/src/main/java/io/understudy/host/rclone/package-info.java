/** The host's rclone, as the off-site backups and the remote share run it. */
package io.understudy.host.rclone;
