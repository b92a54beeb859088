/**
 * The small JVM that serves one mirror. It never touches the mounted file system and starts no
 * process, because the kernel may be waiting for it to free memory.
 */
package io.understudy.storage.mirror.process;
