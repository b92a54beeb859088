/** Selects, groups and schedules the test classes for {@code bin/verify}. JUnit runs them. */
package io.understudy.testsupport.runner;
