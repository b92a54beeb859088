package io.understudy.aaa.policy;

/**
 * A device that may ask, or a network of them.
 *
 * @param name what people call it
 * @param secret what it shares with this server
 * @param messageAuthenticator whether its logins must carry that attribute
 * @param changePort where it takes orders on its sessions
 * @param address its address, range or host name as configured
 */
public record Device(
        String name, byte[] secret, Demand messageAuthenticator, int changePort, String address) {

    /** The port of RFC 5176. */
    public static final int USUAL_CHANGE_PORT = 3799;

    public Device(String name, byte[] secret, Demand messageAuthenticator) {
        this(name, secret, messageAuthenticator, USUAL_CHANGE_PORT, "");
    }

    /** When a login without Message-Authenticator is dropped. */
    public enum Demand {
        YES,
        NO,
        /** If the device always sends one with such logins. */
        AUTO
    }
}
