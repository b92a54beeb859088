/** What encrypts between members: certificates, TLS and ciphers in native code. */
package io.understudy.cluster.tls;
