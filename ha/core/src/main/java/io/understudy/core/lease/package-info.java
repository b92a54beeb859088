/** Leases: the right to serve an instance until a moment, and the votes that give it. */
package io.understudy.core.lease;
