/** Two hosts become a pair: what is chosen, and whether they fit one another. */
package io.understudy.core.pairing;
