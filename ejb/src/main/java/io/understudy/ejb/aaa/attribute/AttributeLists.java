package io.understudy.ejb.aaa.attribute;

import java.util.List;

/**
 * The attributes of a user or group, in the order in which they apply.
 *
 * @param version identifies this state; send it with an update to detect edit conflicts
 */
public record AttributeLists(
        String name, List<StoredAttribute> checks, List<StoredAttribute> replies, String version) {

    /**
     * A row.
     *
     * @param hidden whether the value may be a secret, and is masked
     * @param problem why it rejects logins or has no effect, in English; null if it is valid
     */
    public record StoredAttribute(
            long id, String attribute, String op, String value, boolean hidden, String problem) {}
}
