package io.understudy.presence.view;

/**
 * An operator's wish for a user; what is null stays as it is.
 *
 * @param home the instance; empty to have one chosen
 */
public record PresenceUserOrder(String password, String home) {

    @Override
    public String toString() {
        return "PresenceUserOrder[home=" + home + "]";
    }
}
