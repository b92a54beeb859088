/**
 * Telling the destinations outside the cluster what is the matter, and answering managers by SNMP.
 * The rules for what is told when are in {@code core.notice}.
 */
package io.understudy.node.notice;
