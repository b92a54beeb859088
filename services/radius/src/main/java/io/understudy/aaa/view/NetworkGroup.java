package io.understudy.aaa.view;

import java.util.List;

/**
 * A group with all that its users are allowed and told.
 *
 * @param members how many users are in it
 * @param vlan told to the device; null for none
 * @param acl the name of a filter on the device; null for none
 * @param times when logins are allowed; null for always
 * @param places how many sessions at once each user may have; null for any number
 * @param others rules that only other tools change, as they are written
 */
public record NetworkGroup(
        String name,
        long members,
        String vlan,
        String acl,
        String times,
        Integer places,
        List<String> others) {}
