/** What console accounts and RADIUS users share when they set up an authenticator app. */
package io.understudy.ejb.otp;
