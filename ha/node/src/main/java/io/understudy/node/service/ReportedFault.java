package io.understudy.node.service;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.util.Map;

/** A fault in a service's health response; see {@code io.understudy.part.health.ServiceFault}. */
record ReportedFault(String kind, String object, String cause, Map<String, String> details) {

    /** The service that reported a fault. */
    record Origin(String instance, String service, String node) {
        String logCommand() {
            return "understudy service log %s %s --node %s"
                    .formatted(ShellWord.of(instance), ShellWord.of(service), ShellWord.of(node));
        }
    }

    boolean isAboutDatabase() {
        return kind.equals("DATABASE");
    }

    /** Describes a fault of a client or a home server. */
    Fault ofPeer(Origin origin) {
        Fault fault =
                switch (kind) {
                    case "HOME_SERVER" -> ofHomeServer(origin);
                    case "SESSIONS" -> ofSessions();
                    case "REVOCATION" -> ofRevocation();
                    default -> ofClient(origin);
                };
        return fault.inInstance(origin.instance()).about(object);
    }

    private Fault ofSessions() {
        return Fault.of(
                "RADIUS_SESSIONS_NOT_ENFORCED",
                Severity.WARNING,
                object,
                detail("address"),
                detail("count"),
                detail("user"),
                detail("error").isEmpty() ? Phrase.of("traffic.no-effect") : error(),
                detail("port"),
                ShellWord.of(detail("range")));
    }

    private Fault ofRevocation() {
        return Fault.of(
                "RADIUS_REVOCATION_UNCHECKED",
                Severity.WARNING,
                object,
                detail("url").isEmpty()
                        ? Phrase.of("traffic.no-crl-address")
                        : Phrase.of("traffic.crl-unusable", detail("url"), error()),
                detail("setting"));
    }

    private Fault ofHomeServer(Origin origin) {
        return Fault.of(
                "RADIUS_HOME_SERVER_DOWN",
                Severity.WARNING,
                object,
                detail("address"),
                detail("port"),
                origin.node(),
                detail("count"),
                error());
    }

    private Fault ofClient(Origin origin) {
        Object address =
                detail("addresses").equals("1")
                        ? detail("address")
                        : Phrase.of("traffic.addresses", detail("address"), detail("addresses"));
        return Fault.of(
                "RADIUS_CLIENT_UNSERVED",
                cause.equals("NOT_STORED") ? Severity.ALARM : Severity.WARNING,
                object,
                address,
                text("traffic." + cause),
                text("traffic." + detail("protocol")),
                detail("count"),
                origin.node(),
                text(
                        "traffic." + cause + ".next",
                        detail("address"),
                        ShellWord.of(detail("range")),
                        origin.node(),
                        origin.logCommand()));
    }

    /** A service of a later release may report a code that this node has no text for. */
    private static Phrase text(String key, Object... values) {
        Phrase phrase = Phrase.of(key, values);
        return phrase.known() ? phrase : Phrase.plain(key);
    }

    /** Describes a fault in the database. On the standby, most clients are not affected yet. */
    Fault ofDatabase(Origin origin, Object database, boolean active) {
        Fault fault =
                Fault.of(
                                "SERVICE_DATABASE_FAILING",
                                active ? Severity.ALARM : Severity.WARNING,
                                origin.service(),
                                database,
                                origin.node(),
                                error(),
                                origin.logCommand())
                        .inInstance(origin.instance())
                        .about(origin.service());
        return switch (cause) {
            case "53300" -> fault.withNext(Phrase.of("traffic.free-connections", database));
            case "53100" -> fault.withNext(Phrase.of("traffic.free-disk", database));
            case "42501" -> fault.withNext(Phrase.of("traffic.grant", database));
            default -> fault;
        };
    }

    private Phrase error() {
        return detail("error").isEmpty()
                ? Phrase.of("traffic.requests-fail")
                : Phrase.plain(detail("error")).asClause();
    }

    private String detail(String name) {
        return details.getOrDefault(name, "");
    }
}
