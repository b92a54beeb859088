/** Checks regularly that both hosts can run an application, and that they run the same one. */
package io.understudy.node.survey;
