/** Where backups lie, and their retention. */
package io.understudy.backup.catalog;
