/** What Java cannot do with files: extended attributes, and the account IDs in ACLs. */
package io.understudy.host.file;
