/** Copies of Understudy's own configuration and events, for people to read and to apply. */
package io.understudy.backup.source;
