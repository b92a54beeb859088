/** Clients of the presence servers that are programs of their own. */
package io.understudy.systemtests.chat;
