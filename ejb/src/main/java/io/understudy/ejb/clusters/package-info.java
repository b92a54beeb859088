/** The read-only overview of other clusters, read through their REST APIs. */
package io.understudy.ejb.clusters;
