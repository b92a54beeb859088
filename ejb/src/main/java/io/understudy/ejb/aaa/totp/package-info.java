/** Manages the TOTP tokens of RADIUS users. */
package io.understudy.ejb.aaa.totp;
