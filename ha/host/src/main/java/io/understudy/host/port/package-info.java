/**
 * Ports that are open, and addresses that answer, only while a lease holds: tables of ours in the
 * kernel's nf_tables, whose entries end by themselves. Linux only; needs CAP_NET_ADMIN.
 */
package io.understudy.host.port;
