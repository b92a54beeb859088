/**
 * The homes of users: which there are, who belongs to which, which are served here, and how their
 * users leave.
 */
package io.understudy.presence.home;
