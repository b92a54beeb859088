/** How a host becomes a member: the code that is typed there, and what it is told. */
package io.understudy.core.join;
