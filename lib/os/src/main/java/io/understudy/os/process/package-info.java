/** Finds, runs and ends programs. */
package io.understudy.os.process;
