/** Whose certificates the command trusts when it speaks to nodes by HTTPS. */
package io.understudy.cli.trust;
