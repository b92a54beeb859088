/** A host joins a cluster by a code: what both ends say to one another. */
package io.understudy.cluster.join;
