/** Lets RADIUS users change their password, enrol a TOTP token and see their usage. */
package io.understudy.ejb.aaa.selfservice;
