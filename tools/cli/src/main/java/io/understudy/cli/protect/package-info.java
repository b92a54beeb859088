/** The commands that protect an installed application, and maintain its data. */
package io.understudy.cli.protect;
