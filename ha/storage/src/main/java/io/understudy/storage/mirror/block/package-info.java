/**
 * The protocol that keeps two copies of a block device equal. It has no threads, clocks or sockets,
 * so that a simulation can crash it between any two steps.
 */
package io.understudy.storage.mirror.block;
