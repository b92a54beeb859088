/** A site's own MariaDB, replicated semi-synchronously with GTIDs. */
package io.understudy.storage.mariadb;
