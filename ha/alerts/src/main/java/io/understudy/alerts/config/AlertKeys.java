package io.understudy.alerts.config;

import io.understudy.alerts.config.AlertDestination.Channel;
import io.understudy.alerts.config.AlertDestination.MailEnvelope;
import io.understudy.alerts.config.AlertDestination.MailSecurity;
import io.understudy.alerts.config.AlertDestination.Urgency;
import io.understudy.alerts.config.AlertSettings.AgentSettings;
import io.understudy.alerts.config.SnmpCredentials.Authentication;
import io.understudy.alerts.config.SnmpCredentials.Privacy;
import io.understudy.alerts.config.SnmpCredentials.Version;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.WebhookUrl;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Scalars;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Defines and validates the keys of the alert settings and of each kind of destination. */
final class AlertKeys {

    private static final int MAX_DESTINATIONS = 16;
    private static final int MAX_RECEIVERS = 50;
    private static final int LONGEST_SECRET = 200;

    /** The shortest password that RFC 3414 allows. */
    private static final int SHORTEST_PASSWORD = 8;

    private static final int HIGHEST_PORT = 65_535;
    private static final Pattern PLACE =
            Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)\\]|[A-Za-z0-9][A-Za-z0-9.-]*):([0-9]{1,5})");

    /** Excludes characters that could inject a header or another address. */
    private static final String MAIL = "[^\\s\\p{Cntrl}<>,;:\"()@]+@[A-Za-z0-9][A-Za-z0-9.-]*";

    private static final Phrase WRITE_MAIL =
            Phrase.of("write-like", "NAME@DOMAIN", "admin@example.org");
    private static final List<String> LANGUAGES = List.of("en", "zh-CN", "zh-TW", "ko", "ja");

    private static final ValueType<String> LANGUAGE =
            ValueType.TEXT.where(LANGUAGES::contains, ConfigSyntax.write(LANGUAGES));
    private static final ValueType<Duration> REPEAT =
            ValueType.duration(Duration.ofMinutes(5), Duration.ofDays(30));
    private static final ValueType<Channel> CHANNEL = ValueType.word(Channel.class);
    private static final ValueType<Urgency> URGENCY = ValueType.word(Urgency.class);
    private static final ValueType<String> HOST_PORT =
            ValueType.TEXT.where(AlertKeys::isHostPort, Phrase.of("write-host-port"));
    private static final ValueType<String> URL =
            ValueType.TEXT.checked(AlertKeys::checkUrl).called("https://HOST/PATH");
    private static final ValueType<WebhookFormat> FORMAT = ValueType.word(WebhookFormat.class);
    private static final ValueType<String> MAILBOX = ValueType.matching(MAIL, WRITE_MAIL);
    private static final ValueType<List<String>> MAILBOXES =
            ValueType.TEXTS
                    .checked(AlertKeys::checkMailboxes)
                    .called("a list of addresses like admin@example.org");
    private static final ValueType<String> SECRET =
            ValueType.TEXT.checked((s, key, v) -> checkSecret(s, key, v, 0)).called("a secret");
    private static final ValueType<String> TOKEN = SECRET.checked(AlertKeys::checkToken);
    private static final ValueType<String> PASSWORD =
            ValueType.TEXT
                    .checked((s, key, v) -> checkSecret(s, key, v, SHORTEST_PASSWORD))
                    .called("a secret of " + SHORTEST_PASSWORD + " characters or more");
    private static final ValueType<String> USER =
            ValueType.matching("[^\\p{Cntrl}]{1,200}", Phrase.of("write-text")).called("a name");
    private static final ValueType<MailSecurity> SECURITY = ValueType.word(MailSecurity.class);
    private static final ValueType<Version> VERSION = ValueType.word(Version.class);
    private static final ValueType<Authentication> AUTHENTICATION =
            ValueType.word(Authentication.class);
    private static final ValueType<Privacy> PRIVACY = ValueType.word(Privacy.class);
    private static final ValueType<AgentSettings> AGENT =
            ValueType.section("[an agent](#agent)", AlertKeys::agent, (section, agent) -> {});

    private AlertKeys() {}

    static AlertSettings settings(Keys<AlertSettings> keys) {
        Set<String> names = new HashSet<>();
        ValueType<List<AlertDestination>> destinations =
                ValueType.list(
                                "[destinations](#destinations)",
                                AlertKeys::destination,
                                (section, one) -> checkName(section, one, names))
                        .checked(AlertKeys::checkNumber);
        AlertSettings usual = AlertSettings.NONE;
        return new AlertSettings(
                keys.or("language", LANGUAGE, usual.language(), s -> s.language())
                        .describe("the language of alert messages"),
                keys.or("repeat-alarms", REPEAT, usual.repeatAlarms(), s -> s.repeatAlarms())
                        .describe("how often an ongoing alarm is sent again"),
                keys.or("repeat-warnings", REPEAT, usual.repeatWarnings(), s -> s.repeatWarnings())
                        .describe("the same for a warning"),
                keys.or("destinations", destinations, List.of(), s -> s.destinations())
                        .describe("where alerts are sent"),
                keys.optional("agent", AGENT, s -> s.agent())
                        .describe("none", "answers SNMP queries on each node"));
    }

    static AlertDestination destination(Keys<AlertDestination> keys) {
        String name =
                keys.required("name", ValueType.NAME, "duty", d -> d.name())
                        .describe("unique among the destinations");
        Channel channel =
                keys.required("kind", CHANNEL, Channel.MAIL, d -> d.channel())
                        .describe("the delivery method");
        boolean machine = channel == Channel.SNMP || channel == Channel.SYSLOG;
        Urgency from =
                keys.or("from", URGENCY, machine ? Urgency.INFO : Urgency.WARNING, d -> d.from())
                        .describe(
                                "`warning`; `info` with `snmp` and `syslog`",
                                "the minimum severity that is sent");
        boolean events =
                keys.or("events", ValueType.FLAG, machine, d -> d.events())
                        .describe(
                                "`false`; `true` with `snmp` and `syslog`",
                                "also send every event, not only alerts");
        return switch (channel) {
            case SNMP ->
                    new AlertDestination(
                            name,
                            channel,
                            from,
                            events,
                            address(keys, "10.0.0.9:162"),
                            keys.or("inform", ValueType.FLAG, true, d -> d.confirmed())
                                    .describe(
                                            "`snmp`: informs, which are acknowledged, instead of traps"),
                            Optional.of(access(keys, d -> d.snmp().orElseThrow())),
                            Optional.empty(),
                            "",
                            WebhookFormat.AUTO);
            case SYSLOG ->
                    new AlertDestination(
                            name,
                            channel,
                            from,
                            events,
                            address(keys, "10.0.0.9:514"),
                            keys.or("tcp", ValueType.FLAG, false, d -> d.confirmed())
                                    .describe("`syslog`: TCP instead of UDP"),
                            Optional.empty(),
                            Optional.empty(),
                            "",
                            WebhookFormat.AUTO);
            case WEBHOOK ->
                    new AlertDestination(
                            name,
                            channel,
                            from,
                            events,
                            keys.required(
                                            "url",
                                            URL,
                                            "https://chat.example.org/hook",
                                            d -> d.address())
                                    .describe(
                                            "`webhook`: gets a POST with JSON; path and query are a secret"),
                            true,
                            Optional.empty(),
                            Optional.empty(),
                            keys.rare("token", TOKEN, "", d -> d.token())
                                    .describe(
                                            "`webhook`: bearer token, signing secret or integration key, by [format](#webhooks)"),
                            keys.rare("format", FORMAT, WebhookFormat.AUTO, d -> d.format())
                                    .describe(
                                            "`webhook`: the service; `auto` goes by the host of `url`"));
            case MAIL ->
                    new AlertDestination(
                            name,
                            channel,
                            from,
                            events,
                            address(keys, "smtp.example.org:587"),
                            true,
                            Optional.empty(),
                            Optional.of(envelope(keys)),
                            "",
                            WebhookFormat.AUTO);
        };
    }

    private static String address(Keys<AlertDestination> keys, String example) {
        return keys.required("address", HOST_PORT, example, d -> d.address())
                .describe("where it is; of `mail` the server that takes it");
    }

    private static MailEnvelope envelope(Keys<AlertDestination> keys) {
        return new MailEnvelope(
                keys.or(
                                "security",
                                SECURITY,
                                MailSecurity.STARTTLS,
                                d -> d.mail().orElseThrow().security())
                        .describe("`mail`: the connection security"),
                keys.rare("user", USER, "", d -> d.mail().orElseThrow().user())
                        .describe("`mail`: the account at the server, if it asks for one"),
                keys.rare("password", SECRET, "", d -> d.mail().orElseThrow().password())
                        .describe("`mail`: its password"),
                keys.required(
                                "sender",
                                MAILBOX,
                                "understudy@example.org",
                                d -> d.mail().orElseThrow().sender())
                        .describe("`mail`: the sender"),
                keys.required(
                                "to",
                                MAILBOXES,
                                List.of("admin@example.org"),
                                d -> d.mail().orElseThrow().to())
                        .describe("`mail`: the recipients"));
    }

    static AgentSettings agent(Keys<AgentSettings> keys) {
        return new AgentSettings(
                keys.or("port", ValueType.number(1, HIGHEST_PORT), 161, a -> a.port())
                        .describe("by UDP, at each node's address"),
                access(keys, a -> a.access()));
    }

    /** The SNMP credential keys, shared by destinations and the agent. */
    private static <R> SnmpCredentials access(Keys<R> keys, Function<R, SnmpCredentials> of) {
        return new SnmpCredentials(
                keys.or("version", VERSION, Version.V3, r -> of.apply(r).version())
                        .describe("of SNMP"),
                keys.rare("community", SECRET, "", r -> of.apply(r).community())
                        .describe("`v2c`: the community string"),
                keys.rare("user", USER, "", r -> of.apply(r).user())
                        .describe("`v3`: the user name"),
                keys.rare(
                                "authentication",
                                AUTHENTICATION,
                                Authentication.SHA_256,
                                r -> of.apply(r).authentication())
                        .describe("`v3`: how messages are signed"),
                keys.rare("password", PASSWORD, "", r -> of.apply(r).password())
                        .describe("`v3`: the password for it"),
                keys.rare("privacy", PRIVACY, Privacy.AES, r -> of.apply(r).privacy())
                        .describe("`v3`: how messages are encrypted"),
                keys.rare("privacy-password", PASSWORD, "", r -> of.apply(r).privacyPassword())
                        .describe("`v3`: the password for it"));
    }

    private static boolean isHostPort(String text) {
        Matcher parts = PLACE.matcher(text);
        return parts.matches()
                && (parts.group(1) == null || IpAddress.parse(parts.group(1)).isPresent())
                && Scalars.whole(parts.group(2), 1, HIGHEST_PORT).isPresent();
    }

    /** The message does not repeat the URL, which is a secret. */
    private static void checkUrl(Section section, String key, String url) {
        if (!WebhookUrl.isValid(url) && !WebhookUrl.isPlaceholder(url)) {
            section.report(key, Phrase.of("url-invalid"), Phrase.of("write", "https://HOST/PATH"));
        }
    }

    private static void checkMailboxes(Section section, String key, List<String> all) {
        if (all.isEmpty() || all.size() > MAX_RECEIVERS) {
            section.report(
                    key,
                    Phrase.of("has-entries", all.size()),
                    Phrase.of("write-at-most", MAX_RECEIVERS));
        }
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).matches(MAIL)) {
                section.report(key + "[" + i + "]", Phrase.of("is", all.get(i)), WRITE_MAIL);
            }
        }
    }

    /** Validates a secret without repeating it in the message. */
    private static void checkSecret(Section section, String key, String secret, int least) {
        if (secret.chars().anyMatch(Character::isISOControl)) {
            section.report(key, Phrase.of("has-control"), Phrase.of("write-text"));
        } else if (secret.length() > LONGEST_SECRET) {
            section.report(
                    key,
                    Phrase.of("has-characters", secret.length()),
                    Phrase.of("use-at-most", LONGEST_SECRET));
        } else if (!secret.isEmpty() && secret.length() < least) {
            section.report(
                    key,
                    Phrase.of("has-characters", secret.length()),
                    Phrase.of("use-at-least", least));
        }
    }

    /** The HTTP client would reject a non-ASCII header with an error that reveals the token. */
    private static void checkToken(Section section, String key, String token) {
        if (token.chars().anyMatch(c -> c > 0x7f)) {
            section.report(key, Phrase.of("has-beyond-ascii"), Phrase.of("use-ascii"));
        }
    }

    private static void checkName(Section section, AlertDestination one, Set<String> names) {
        if (section.isGood("name") && !names.add(one.name())) {
            section.report(
                    "name", Phrase.of("again", one.name()), Phrase.of("own-destination-name"));
        }
    }

    private static void checkNumber(Section section, String key, List<AlertDestination> all) {
        if (all.size() > MAX_DESTINATIONS) {
            section.report(
                    key,
                    Phrase.of("has-entries", all.size()),
                    Phrase.of("write-at-most", MAX_DESTINATIONS));
        }
    }
}
