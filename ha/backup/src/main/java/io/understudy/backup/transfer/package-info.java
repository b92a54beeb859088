/**
 * Sets on their way to the other node: TLS 1.3 between members that vouch for their certificates,
 * block by block while the dump goes on, continued after any cut.
 */
package io.understudy.backup.transfer;
