/** Serves the manual, which the build copies from {@code docs/} into the WAR. */
package io.understudy.web.manual;
