/** Scheduled backups of single databases: dump, transfer, restore and verification. */
package io.understudy.backup.cold;
