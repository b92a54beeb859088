/**
 * Processes of this host: started, signalled, measured, and found again whoever their parents are
 * by now. Node and guard, which are two programs, must find the same ones.
 */
package io.understudy.host.process;
