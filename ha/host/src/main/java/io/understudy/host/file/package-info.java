/** File operations that Java lacks: extended attributes, and the account IDs in ACLs. */
package io.understudy.host.file;
