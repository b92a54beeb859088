/** Runs the built-in services in the foreground. */
package io.understudy.cli.daemon;
