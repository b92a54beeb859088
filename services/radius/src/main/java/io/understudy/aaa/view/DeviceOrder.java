package io.understudy.aaa.view;

/**
 * A device as it is to be.
 *
 * @param address or a range like {@code 10.0.0.0/24}
 * @param kind null: {@code other}
 * @param signed {@code yes}, {@code no}, or null for {@code auto}
 * @param secret null or empty: as it is; a new device needs one
 */
public record DeviceOrder(
        String address, String name, String kind, String signed, String secret, String note) {}
