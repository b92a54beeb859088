/** Incremental archives, whose data is in pack files that they share. */
package io.understudy.backup.pack;
