/** Finds the paths that an application uses, and those that its instance does not account for. */
package io.understudy.node.paths;
