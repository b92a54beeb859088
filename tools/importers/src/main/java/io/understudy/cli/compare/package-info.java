/** Sends the same logins to two RADIUS servers, and lists how their answers differ. */
package io.understudy.cli.compare;
