/**
 * Notices to people and programs outside the cluster: which event or state is a matter, when a
 * notice of it is due, repeated or over, and what it says. Pure functions of what one node sees,
 * what was told before, and the time.
 */
package io.understudy.core.notice;
