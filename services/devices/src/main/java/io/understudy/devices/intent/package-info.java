/**
 * The intents for a group of devices, stated once: both managers receive traps, both servers
 * authenticate. Facts in, difference out; no device is spoken to here.
 */
package io.understudy.devices.intent;
