/** Commands that show, compare and restore versions of the configuration. */
package io.understudy.cli.config;
