/**
 * The rules of cold copies: when one is due, which are kept, which may be restored, how old the
 * newest one is.
 */
package io.understudy.core.copy;
