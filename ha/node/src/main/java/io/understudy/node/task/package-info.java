/** Starts scheduled tasks, and reports those that are late. */
package io.understudy.node.task;
