/** Users, devices, sessions and logins in the database's tables, as people ask and change them. */
package io.understudy.aaa.data;
