/** The database functions by which logins and sessions are found under any spelling. */
package io.understudy.aaa.search;
