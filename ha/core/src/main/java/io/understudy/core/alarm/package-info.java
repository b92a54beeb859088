/** The list of alarms, of which headlines, alerts, SNMP and metrics are views. */
package io.understudy.core.alarm;
