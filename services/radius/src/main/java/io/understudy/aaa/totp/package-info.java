/** Verifies one-time codes against the tokens in the database, which both nodes share. */
package io.understudy.aaa.totp;
