/** Logins through a tunnel (PEAP, TTLS, TLS): FreeRADIUS opens it, the rules here decide. */
package io.understudy.aaa.tunnel;
