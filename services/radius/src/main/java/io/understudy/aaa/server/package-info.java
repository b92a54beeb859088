/**
 * The RADIUS server: ports, packets that are dropped and why, answers, and the record of logins.
 */
package io.understudy.aaa.server;
