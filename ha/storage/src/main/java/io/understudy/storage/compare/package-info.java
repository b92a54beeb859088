/** Compares the rows and files of the standby with those of the active node, while writes go on. */
package io.understudy.storage.compare;
