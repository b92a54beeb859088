/** Asks the nodes about their hosts, through one endpoint and within one deadline. */
package io.understudy.node.hostcheck;
