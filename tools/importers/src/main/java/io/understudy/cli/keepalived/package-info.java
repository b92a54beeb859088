/** Converts a keepalived configuration to a group file. */
package io.understudy.cli.keepalived;
