/** The entry point of backups for the application. */
package io.understudy.backup;
