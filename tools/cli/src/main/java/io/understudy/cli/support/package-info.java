/** One archive of a node's logs and states, for whoever is asked for help. */
package io.understudy.cli.support;
