/** Who may do what: roles, permissions and the one table of both. */
package io.understudy.core.access;
