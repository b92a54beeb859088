package io.understudy.aaa.view;

/**
 * A session as its device tells it.
 *
 * @param user the name as it was sent
 * @param station who is on line, mostly a hardware address
 * @param device the device's name; its address if it has none here
 * @param deviceAddress of the device
 * @param port of the device
 * @param address what the user has been given; null if the device does not say
 * @param since when it began, with offset
 * @param heard when the device spoke of it last
 * @param seconds how long it has lasted, as the device told last
 * @param received bytes from the user
 * @param sent bytes to the user
 * @param silent whether the device should have spoken of it long ago
 * @param ended when it ended; null while it lasts
 * @param cause why it ended, a word of RFC 2866; null if nobody said
 */
public record UserSession(
        long id,
        String user,
        String station,
        String device,
        String deviceAddress,
        String port,
        String address,
        String since,
        String heard,
        long seconds,
        long received,
        long sent,
        boolean silent,
        String ended,
        String cause) {}
