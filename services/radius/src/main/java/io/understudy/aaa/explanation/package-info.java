/** Explains logins: records the rules that a rejection reached, and evaluates a login again. */
package io.understudy.aaa.explanation;
