/**
 * Decides logins: the methods by which a password is shown, and what is wrong if one is refused.
 */
package io.understudy.aaa.login;
