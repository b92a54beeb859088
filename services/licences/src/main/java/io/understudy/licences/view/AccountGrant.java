package io.understudy.licences.view;

import java.time.Instant;

/**
 * Whom a role in an account was given to. Only the console sees it.
 *
 * @param holder the permanent ID; null if the role is not bound yet
 * @param granted when the role was given at the latest, ISO 8601
 */
public record AccountGrant(String person, String holder, String granted) {

    /** Returns whether it is for the account or token with this ID and creation time. */
    public boolean isHeldBy(String id, Instant created) {
        return holder == null ? !created.isAfter(Instant.parse(granted)) : holder.equals(id);
    }
}
