/**
 * Mirrors: an instance's data directories in one ext4 image, of which each node has a copy. This is
 * the node's side; it mounts the image and tells the mirror's own process what the ledger decides.
 */
package io.understudy.storage.mirror;
