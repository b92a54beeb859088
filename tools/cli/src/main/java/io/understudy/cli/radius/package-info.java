/** The command that runs the RADIUS server. */
package io.understudy.cli.radius;
