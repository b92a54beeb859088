/** A member's whole part in the cluster beside the leases, put together once for all users. */
package io.understudy.cluster.member;
