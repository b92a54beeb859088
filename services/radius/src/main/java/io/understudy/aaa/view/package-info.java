/** Logins, users and devices as REST and pages show them: plain records, for the console too. */
package io.understudy.aaa.view;
