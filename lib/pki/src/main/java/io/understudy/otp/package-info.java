/** Time-based one-time passwords (RFC 6238) and recovery codes. No I/O and no clock. */
package io.understudy.otp;
