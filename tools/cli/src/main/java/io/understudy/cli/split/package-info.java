/** The {@code understudy instance split} commands. */
package io.understudy.cli.split;
