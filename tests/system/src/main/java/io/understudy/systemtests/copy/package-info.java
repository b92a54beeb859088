/**
 * Cold copies from outside: database servers of an operator's own, one for each node, the databases
 * in them, what is compared between two copies, and the benchmark of the copying.
 */
package io.understudy.systemtests.copy;
