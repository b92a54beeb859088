/** Makes members of hosts: {@code setup} on the first one, {@code join} on the others. */
package io.understudy.cli.setup;
