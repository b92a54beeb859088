/** Leases by votes: lists and answers between members, over the peer port. */
package io.understudy.cluster.votes;
