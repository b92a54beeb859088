/** The open-source peers in the same lab, for the benchmark beside them. */
package io.understudy.systemtests.peers;
