/** A licence server at which products register, in a process of its own. */
package io.understudy.licences;
