/**
 * The presence server's ejabberd: its files, its process, and the modules in Erlang that lie beside
 * these classes.
 */
package io.understudy.presence.ejabberd;
