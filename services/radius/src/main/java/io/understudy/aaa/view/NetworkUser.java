package io.understudy.aaa.view;

import java.util.List;

/**
 * Somebody, or some machine, that may log in by RADIUS. The password is never in it.
 *
 * @param hasPassword whether one is stored
 * @param withoutPassword whether none is asked for, as of printers by their hardware address
 * @param groups the first counts first
 * @param ends when the right to log in ends, with offset; null for never
 * @param blocked whether every login is refused
 * @param vlan told to the device; null for none
 * @param acl the name of a filter on the device; null for none
 * @param times when logins are allowed, like {@code Wk0800-1800}; null for always
 * @param places how many sessions at once; null for any number
 * @param note for people
 * @param host who answers for a guest; null for others
 * @param others rules that only other tools change, as they are written
 */
public record NetworkUser(
        String name,
        boolean hasPassword,
        boolean withoutPassword,
        List<String> groups,
        String ends,
        boolean blocked,
        String vlan,
        String acl,
        String times,
        Integer places,
        String note,
        String host,
        List<String> others) {}
