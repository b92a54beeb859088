/**
 * Templates: what a kind of shell is told for each intent, as text files that operators read and
 * add to. Configuration in, lines out; no device is spoken to here.
 */
package io.understudy.devices.template;
