/** People and programs that may ask something of the cluster, as values and rules. */
package io.understudy.core.people;
