/** What the REST resources use of backups. */
package io.understudy.backup.api;
