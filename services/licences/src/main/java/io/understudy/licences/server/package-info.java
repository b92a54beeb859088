/** The licence server as a process: its settings, its start, and what it does again and again. */
package io.understudy.licences.server;
