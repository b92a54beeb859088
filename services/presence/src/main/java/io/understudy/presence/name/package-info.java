/** The rules for user names, passwords and group names. */
package io.understudy.presence.name;
