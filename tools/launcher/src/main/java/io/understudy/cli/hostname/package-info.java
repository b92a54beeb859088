/**
 * A host whose own name leads to no address: the app server starts there all the same, without any
 * look-up of that name.
 */
package io.understudy.cli.hostname;
