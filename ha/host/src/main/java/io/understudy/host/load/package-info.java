/** Tells an overloaded host from a failed service. */
package io.understudy.host.load;
