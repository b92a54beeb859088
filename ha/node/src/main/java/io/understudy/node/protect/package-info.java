/** Turns an installed application into an instance, and back. */
package io.understudy.node.protect;
