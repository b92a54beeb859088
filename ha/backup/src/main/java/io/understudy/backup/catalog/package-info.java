/** Where backups lie. */
package io.understudy.backup.catalog;
