/**
 * Sets on disk: one database at one moment, in checked blocks, visible only when whole and sealed.
 */
package io.understudy.backup.set;
