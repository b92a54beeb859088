package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import java.util.Optional;
import java.util.stream.Stream;

/** A password method that {@code Auth-Type} can require. */
enum AuthMethod {
    PAP("PAP", 0, Attribute.USER_PASSWORD),
    CHAP("CHAP", 0, Attribute.CHAP_PASSWORD),
    MS_CHAP("MS-CHAP", Attribute.MICROSOFT, Attribute.MS_CHAP_CHALLENGE),
    EAP("EAP", 0, Attribute.EAP_MESSAGE);

    private final String label;
    private final int vendor;
    private final int type;

    AuthMethod(String label, int vendor, int type) {
        this.label = label;
        this.vendor = vendor;
        this.type = type;
    }

    static Optional<AuthMethod> named(String name) {
        return Stream.of(values())
                .filter(
                        method ->
                                method.label
                                        .replace("-", "")
                                        .equalsIgnoreCase(name.replace("-", "")))
                .findFirst();
    }

    /** Returns the condition that a request uses no other method. */
    Condition required() {
        return new Condition("Auth-Type := " + label, this::allows, this::other);
    }

    boolean allows(RuleRequest request) {
        return (this == EAP && request.isWithinEap()) || other(request).isEmpty();
    }

    private String other(RuleRequest request) {
        for (AuthMethod method : values()) {
            if (method != this && request.packet().first(method.vendor, method.type).isPresent()) {
                return method.label;
            }
        }
        return "";
    }
}
