package io.understudy.ejb.presence;

import java.util.List;

/**
 * Creates or changes a chat user. Null leaves a value as it is.
 *
 * @param home the instance; empty to have one assigned
 * @param version the version that was read; null overwrites any
 * @param groups the contact groups; a new user without this field gets the default one
 */
public record PresenceUserRequest(
        String password, String home, String version, List<String> groups, Boolean disabled) {

    @Override
    public String toString() {
        return "PresenceUserRequest[home=" + home + "]";
    }
}
