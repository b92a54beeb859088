/** Records when instances were served, shares that between the nodes, and reports on it. */
package io.understudy.node.availability;
