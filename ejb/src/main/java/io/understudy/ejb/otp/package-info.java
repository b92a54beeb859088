/** Authenticator app enrolment, shared by console accounts and RADIUS users. */
package io.understudy.ejb.otp;
