package io.understudy.aaa.place;

import io.understudy.aaa.packet.Packet;
import java.net.InetAddress;
import java.util.function.Predicate;

/**
 * A login of a user whose sessions are limited.
 *
 * @param user the name under which the rules know the user
 * @param isUser tells whether a name that a device has sent is that user's
 * @param most how many sessions at once
 */
public record PlaceWish(
        String user, Predicate<String> isUser, int most, Packet login, InetAddress from) {}
