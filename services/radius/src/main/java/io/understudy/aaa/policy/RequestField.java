package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Something that a rule can read from a request: an attribute, or a value that the server derives.
 *
 * @param format an attribute whose values are parsed and printed the same way
 */
record RequestField(
        String name, Dictionary.Entry format, Function<RuleRequest, List<byte[]>> values) {
    /** Returns the field of a name, or throws IllegalArgumentException. */
    static RequestField named(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "client-ip-address", "packet-src-ip-address" ->
                    new RequestField(
                            name,
                            Dictionary.of(Attribute.NAS_IP_ADDRESS),
                            request -> request.source(4));
            case "packet-src-ipv6-address" ->
                    new RequestField(
                            name,
                            Dictionary.of(Attribute.NAS_IPV6_ADDRESS),
                            request -> request.source(16));
            case "nas-ip-address" -> statedOrSource(Dictionary.of(Attribute.NAS_IP_ADDRESS), 4);
            case "nas-ipv6-address" ->
                    statedOrSource(Dictionary.of(Attribute.NAS_IPV6_ADDRESS), 16);
            case "realm" -> text(name, request -> request.localRealm().stream());
            case "stripped-user-name" -> text(name, request -> request.strippedName().stream());
            case "huntgroup-name" -> text(name, request -> request.deviceGroup().stream());
            case "sql-group" -> text(name, request -> request.groups().stream());
            default -> attribute(name);
        };
    }

    private static RequestField attribute(String name) {
        Dictionary.Entry entry =
                Dictionary.named(name)
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                "'" + name + "' is not known here"));
        return new RequestField(
                entry.name(), entry, request -> request.values(entry.vendor(), entry.type()));
    }

    private static RequestField statedOrSource(Dictionary.Entry entry, int length) {
        return new RequestField(
                entry.name(),
                entry,
                request -> {
                    List<byte[]> stated = request.values(0, entry.type());
                    return stated.isEmpty() ? request.source(length) : stated;
                });
    }

    private static RequestField text(String name, Function<RuleRequest, Stream<String>> texts) {
        return new RequestField(
                name,
                Dictionary.of(Attribute.USER_NAME),
                request ->
                        texts.apply(request)
                                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                                .toList());
    }

    /** Returns the first value as text; empty if the request has none. */
    String firstText(RuleRequest request) {
        return values.apply(request).stream().findFirst().map(format::show).orElse("");
    }
}
