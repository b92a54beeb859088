/** The commands of presence: the service itself, its users, and the upgrade of its servers. */
package io.understudy.cli.presence;
