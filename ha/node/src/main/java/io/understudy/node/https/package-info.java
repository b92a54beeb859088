/** HTTPS of the nodes: the cluster's console authority and the certificates that it signs. */
package io.understudy.node.https;
