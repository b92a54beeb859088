package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Dictionary;
import java.util.Optional;

/** The kind of address or prefix that a pool assigns. */
public enum PoolType {
    ADDRESS("Pool-Name", "Framed-IP-Address"),
    FRAMED_PREFIX("Framed-Prefix-Pool", "Framed-IPv6-Prefix"),
    DELEGATED_PREFIX("Delegated-Prefix-Pool", "Delegated-IPv6-Prefix");

    private final String attribute;
    private final String reply;

    PoolType(String attribute, String reply) {
        this.attribute = attribute;
        this.reply = reply;
    }

    /** Returns the type of a check attribute in any letter case, if it names a pool. */
    public static Optional<PoolType> named(String attribute) {
        for (PoolType type : values()) {
            if (type.attribute.equalsIgnoreCase(attribute)) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    /** Returns the name of the check attribute. */
    public String attribute() {
        return attribute;
    }

    /** Returns the attribute that carries the address or prefix to the device. */
    public Dictionary.Entry reply() {
        return Dictionary.named(reply).orElseThrow();
    }
}
