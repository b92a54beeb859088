/** Support for the tests of all modules; see docs/testing.md. */
package io.understudy.testsupport;
