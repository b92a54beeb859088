/** One licence for two servers: hosts, activations, and the classes that may back one another. */
package io.understudy.licences.pair;
