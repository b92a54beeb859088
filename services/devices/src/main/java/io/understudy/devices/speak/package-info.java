/**
 * The ways to speak to a device: SNMP, shells by SSH, NETCONF. Every wait and every answer has a
 * limit.
 */
package io.understudy.devices.speak;
