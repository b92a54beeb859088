/** Commands about accounts, tokens and what was done with them. */
package io.understudy.cli.people;
