/** Lists the TCP connections of this host, and wakes those of a lost one. */
package io.understudy.host.connection;
