package io.understudy.aaa.view;

/**
 * A group as it is to be. A field that is null or missing is none.
 *
 * @param times like {@code Wk0800-1800,Sa0900-1200}
 * @param places how many sessions at once each user may have
 */
public record GroupOrder(String vlan, String acl, String times, Integer places) {}
