/**
 * The tables of SNMP agents, held against each intent: rows in, values to set out. No device is
 * spoken to here.
 */
package io.understudy.devices.agent;
