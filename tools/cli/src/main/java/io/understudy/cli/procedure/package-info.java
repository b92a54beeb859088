/** The commands {@code upgrade} and {@code rehearse}. */
package io.understudy.cli.procedure;
