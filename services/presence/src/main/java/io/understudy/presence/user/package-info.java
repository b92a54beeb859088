/** The users of the presence servers: names, passwords, and the table in which they are. */
package io.understudy.presence.user;
