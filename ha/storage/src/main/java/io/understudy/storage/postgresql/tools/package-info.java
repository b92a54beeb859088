/**
 * PostgreSQL without a node, for the command and for archives: the only public part of an engine.
 */
package io.understudy.storage.postgresql.tools;
