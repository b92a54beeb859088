/** The threads and the regular work of a node: bounded, named, and done in common beats. */
package io.understudy.host.thread;
