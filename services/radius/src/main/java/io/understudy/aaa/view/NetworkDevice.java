package io.understudy.aaa.view;

/**
 * A device that may ask, or a network of them with one secret. The secret is never in it.
 *
 * @param address or a range like {@code 10.0.0.0/24}
 * @param kind like {@code cisco} or {@code other}
 * @param signed whether its logins must carry a Message-Authenticator: {@code yes}, {@code no}, or
 *     {@code auto} for as soon as one did
 * @param hasSecret without one it is not answered
 * @param note for people
 */
public record NetworkDevice(
        long id,
        String address,
        String name,
        String kind,
        String signed,
        boolean hasSecret,
        String note) {}
