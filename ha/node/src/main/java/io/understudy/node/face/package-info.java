/** The node as its faces (REST, status page) ask it: one interface per subject, and its answers. */
package io.understudy.node.face;
