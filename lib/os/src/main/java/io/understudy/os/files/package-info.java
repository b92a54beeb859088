/** Atomic, durable and private files. */
package io.understudy.os.files;
