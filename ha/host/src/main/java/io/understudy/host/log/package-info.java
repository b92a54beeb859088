/** Logging that never blocks the thread that logs. */
package io.understudy.host.log;
