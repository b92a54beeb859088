/** Records of every change, kept on each member's disk and read together. */
package io.understudy.node.audit;
