package io.understudy.presence.ejabberd;

/** The place of a copy of the database, as ejabberd is told it. */
public record DatabaseAddress(String host, int port) {

    /** Reads {@code HOST:PORT}. */
    public static DatabaseAddress of(String text) {
        int colon = text.lastIndexOf(':');
        return new DatabaseAddress(
                text.substring(0, colon).replaceAll("[\\[\\]]", ""),
                Integer.parseInt(text.substring(colon + 1)));
    }
}
