/** MySQL 8.4: what it does differently from MariaDB. */
package io.understudy.storage.mysql;
