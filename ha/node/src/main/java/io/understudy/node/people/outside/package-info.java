/** The site's directory, and a provider where people sign in. */
package io.understudy.node.people.outside;
