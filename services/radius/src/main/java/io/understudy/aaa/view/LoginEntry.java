package io.understudy.aaa.view;

/**
 * One answered login.
 *
 * @param at when, with offset
 * @param accepted whether the user was let in
 * @param user the name as it was sent
 * @param method how the password was shown; null for records of other servers
 * @param station who asked to be let in, mostly a hardware address
 * @param device the name of the device that asked
 * @param address the device's address
 * @param port of the device
 * @param reason why
 * @param rule the row that decided; empty if none did
 * @param node the server that answered
 */
public record LoginEntry(
        long id,
        String at,
        boolean accepted,
        String user,
        String method,
        String station,
        String device,
        String address,
        String port,
        LoginReason reason,
        String rule,
        String node) {}
