/** The presence service as a process: its start, and what it does again and again. */
package io.understudy.presence.server;
