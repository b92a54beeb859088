/** What features beside recovery, such as cold copies, may use of the running node. */
package io.understudy.node.access;
