/** What HTTPS of the nodes is decided by: for which names, and when a certificate is made anew. */
package io.understudy.core.https;
