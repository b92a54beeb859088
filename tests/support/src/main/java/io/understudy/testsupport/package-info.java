/** Support for the tests of all modules; see docs/internals/testing.md. */
package io.understudy.testsupport;
