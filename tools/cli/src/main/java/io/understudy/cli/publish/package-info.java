/** {@code understudy instance publish}: directing clients to the active node across subnets. */
package io.understudy.cli.publish;
