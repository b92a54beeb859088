package io.understudy.aaa.view;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/**
 * A user as they are to be. A field that is null or missing is none, but for the password: that
 * stays.
 *
 * @param name of a new user; null where the address says it
 * @param password a new one; null or empty: as it is
 * @param withoutPassword whether none is asked for
 * @param ends a time with offset, or a day, which is then the last one
 * @param times like {@code Wk0800-1800,Sa0900-1200}
 * @param places how many sessions at once
 */
public record UserOrder(
        String name,
        String password,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean withoutPassword,
        List<String> groups,
        String ends,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean blocked,
        String vlan,
        String acl,
        String times,
        Integer places,
        String note,
        String host) {}
