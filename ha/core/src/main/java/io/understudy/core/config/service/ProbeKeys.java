package io.understudy.core.config.service;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Scalars;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of a service's probe and of its nested forms. */
public final class ProbeKeys {

    /** The forms, for messages. */
    static final Phrase FORMS = Phrase.of("probes");

    private static final Pattern HOST_PORT =
            Pattern.compile("(?:\\[([^\\[\\]]+)\\]|([^:\\s\\[\\]]+)):([0-9]{1,5})");
    private static final Pattern SECRET_IN_URL =
            Pattern.compile("(?i)[?&;](user|password|pass|pwd)=|//[^/@]*@");

    private static final ValueType<Probe.Tcp> TCP =
            ValueType.TEXT.to(ProbeKeys::tcp, Phrase.of("write-host-port"), ProbeKeys::written);
    private static final ValueType<String> BYTES =
            ValueType.TEXT
                    .where(
                            text -> EscapedBytes.parse(text).isPresent(),
                            Phrase.of("probe.write-escapes"))
                    .called("a string, with `\\r`, `\\n`, `\\t`, `\\xHH` and `\\\\`");
    private static final ValueType<Probe.Preset> PRESET = ValueType.word(Probe.Preset.class);
    private static final Set<String> DETAILS = Set.of("send", "expect", "preset");
    private static final ValueType<Probe.Http> HTTP =
            ValueType.TEXT
                    .checked(ProbeKeys::checkHttp)
                    .called("http://HOST:PORT/PATH")
                    .as(Probe.Http::new, http -> http.url());
    private static final ValueType<Probe.Command> COMMAND =
            ValueType.COMMAND.as(Probe.Command::new, command -> command.command());
    private static final ValueType<String> JDBC_URL =
            ValueType.TEXT.checked(ProbeKeys::checkJdbc).called("jdbc:KIND:...");
    private static final ValueType<Probe.Jdbc> JDBC =
            ValueType.section("[a query](#jdbc)", ProbeKeys::jdbc, (section, jdbc) -> {});
    private static final ValueType<Integer> PERCENT = ValueType.number(1, 100);
    private static final ValueType<Probe.Volume> THRESHOLDS =
            ValueType.section("", ProbeKeys::volume, ProbeKeys::checkOrder);
    private static final ValueType<Probe.Volume> VOLUME =
            new ValueType<>(
                    "a directory, or [one with thresholds](#volume)",
                    (section, key) ->
                            Scalars.text(section.values().get(key)).isPresent()
                                    ? ValueType.PATH.read(section, key).map(Probe.Volume::of)
                                    : THRESHOLDS.read(section, key),
                    THRESHOLDS.writer());

    static final ValueType<Probe> KIND =
            new ValueType<>(
                    "[a probe](#probe)", ProbeKeys::read, p -> Keys.write(p, ProbeKeys::probe));

    private ProbeKeys() {}

    private static Optional<Probe> read(Section service, String key) {
        Optional<Object> value = service.value(key);
        if (value.isPresent() && !(value.get() instanceof Map)) {
            service.report(key, Section.is(value.get()), Phrase.of("write-one-of", FORMS));
        }
        if (!(value.orElse("") instanceof Map<?, ?> forms)) {
            return Optional.empty();
        }
        Section section = service.section(key).orElseThrow();
        Optional<Probe> probe = Keys.read(section, ProbeKeys::probe, ProbeKeys::checkExchange);
        if (forms.keySet().stream().filter(name -> !DETAILS.contains(name)).count() != 1) {
            service.report(
                    key, Phrase.of("has-keys", forms.size()), Phrase.of("write-one-of", FORMS));
        }
        return probe;
    }

    /** Returns the configured probe, or {@link Probe.Alive}. */
    public static Probe probe(Keys<Probe> keys) {
        List<Optional<? extends Probe>> forms =
                List.of(
                        keys.optional("tcp", TCP, probe -> target(probe, false))
                                .describe(
                                        "a connection opens; with `send`, `expect` or `preset`, it is answered"),
                        keys.optional("udp", TCP, probe -> target(probe, true))
                                .describe(
                                        "a datagram is answered; needs `send`, or the preset `dns`"),
                        keys.optional("http", HTTP, only(Probe.Http.class))
                                .describe("a GET answers with a status from 200 to 399"),
                        keys.optional("command", COMMAND, only(Probe.Command.class))
                                .describe("it ends with exit status 0"),
                        keys.optional("jdbc", JDBC, only(Probe.Jdbc.class))
                                .describe("a query succeeds"),
                        keys.optional("volume", VOLUME, only(Probe.Volume.class))
                                .describe("a file can be written and forced to the disk"));
        Optional<? extends Probe> written = forms.stream().flatMap(Optional::stream).findFirst();
        Function<Probe, Optional<Probe.Exchange>> exchange = only(Probe.Exchange.class);
        Optional<String> send =
                keys.optional(
                                "send",
                                BYTES,
                                probe -> exchange.apply(probe).flatMap(Probe.Exchange::send))
                        .describe("with `tcp` or `udp`: the request");
        Optional<String> expect =
                keys.optional(
                                "expect",
                                ValueType.TEXT,
                                probe ->
                                        only(Probe.Http.class)
                                                .apply(probe)
                                                .flatMap(Probe.Http::expect)
                                                .or(
                                                        () ->
                                                                exchange.apply(probe)
                                                                        .flatMap(
                                                                                Probe.Exchange
                                                                                        ::expect)))
                        .describe(
                                "what the first MiB of the answer must contain; with `tcp` or `udp`, written as `send` is");
        Optional<Probe.Preset> preset =
                keys.optional(
                                "preset",
                                PRESET,
                                probe -> exchange.apply(probe).flatMap(Probe.Exchange::preset))
                        .describe("with `tcp` or `udp`: a built-in request and answer");
        if (written.orElse(null) instanceof Probe.Tcp target) {
            boolean udp = forms.get(1).isPresent();
            boolean plain = !udp && send.isEmpty() && expect.isEmpty() && preset.isEmpty();
            return plain ? target : new Probe.Exchange(target, udp, send, expect, preset);
        }
        if (written.isPresent()) {
            DETAILS.stream()
                    .sorted()
                    .filter(key -> !(key.equals("expect") && written.get() instanceof Probe.Http))
                    .forEach(
                            key ->
                                    keys.refuse(
                                            key,
                                            Phrase.of("probe.no-such-detail"),
                                            Phrase.of("remove")));
        }
        if (written.orElse(null) instanceof Probe.Http http) {
            return new Probe.Http(http.url(), expect);
        }
        return written.isPresent() ? written.get() : new Probe.Alive();
    }

    private static Optional<Probe.Tcp> target(Probe probe, boolean udp) {
        return probe instanceof Probe.Exchange exchange
                ? Optional.of(exchange.target()).filter(any -> exchange.udp() == udp)
                : only(Probe.Tcp.class).apply(probe).filter(any -> !udp);
    }

    private static void checkExchange(Section section, Probe probe) {
        if (probe instanceof Probe.Exchange exchange) {
            if (exchange.expect().filter(text -> EscapedBytes.parse(text).isEmpty()).isPresent()) {
                section.report(
                        "expect",
                        Phrase.of("is", exchange.expect().get()),
                        Phrase.of("probe.write-escapes"));
            }
            if (exchange.preset().isPresent() && (section.has("send") || section.has("expect"))) {
                section.report(
                        "preset",
                        Phrase.of("no-meaning-with", "send, expect"),
                        Phrase.of("remove"));
            } else if (exchange.udp()
                    && !section.has("send")
                    && !exchange.preset().equals(Optional.of(Probe.Preset.DNS))) {
                section.report(
                        "send",
                        Phrase.of("missing"),
                        Phrase.of("write-or", "send: TEXT", "preset: dns"));
            }
        }
    }

    private static <P extends Probe> Function<Probe, Optional<P>> only(Class<P> form) {
        return probe -> Optional.of(probe).filter(form::isInstance).map(form::cast);
    }

    public static Probe.Jdbc jdbc(Keys<Probe.Jdbc> keys) {
        return new Probe.Jdbc(
                keys.required("url", JDBC_URL, "\"jdbc:postgresql://127.0.0.1/nms\"", j -> j.url())
                        .describe("the database, without user and password: all users can read it"),
                keys.optional("user", ValueType.TEXT, j -> j.user())
                        .describe("none", "the account"),
                keys.optional("password-file", ValueType.ABSOLUTE_PATH, j -> j.passwordFile())
                        .describe("no password", "contains the password on its first line"),
                keys.or("query", ValueType.TEXT, "SELECT 1", j -> j.query())
                        .describe("must succeed; its result is ignored"));
    }

    public static Probe.Volume volume(Keys<Probe.Volume> keys) {
        return new Probe.Volume(
                keys.required("directory", ValueType.PATH, "/srv/data", v -> v.directory())
                        .describe("where a file is written"),
                keys.or("warning", PERCENT, Probe.Volume.WARNING, v -> v.warning())
                        .describe("percentage of used space that raises a warning"),
                keys.or("serious", PERCENT, Probe.Volume.SERIOUS, v -> v.serious())
                        .describe("the same for a serious event"),
                keys.or("critical", PERCENT, Probe.Volume.CRITICAL, v -> v.critical())
                        .describe("the same for a critical one"));
    }

    private static void checkOrder(Section section, Probe.Volume volume) {
        if (volume.warning() > volume.serious() || volume.serious() > volume.critical()) {
            section.report(
                    "warning",
                    Phrase.of("thresholds", volume.warning(), volume.serious(), volume.critical()),
                    Phrase.of("write-rising"));
        }
    }

    private static Optional<Probe.Tcp> tcp(String text) {
        Matcher matcher = HOST_PORT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String bracketed = matcher.group(1);
        int port = Integer.parseInt(matcher.group(3));
        boolean good = bracketed == null || IpAddress.parse(bracketed).isPresent();
        return good && port >= 1 && port <= 65535
                ? Optional.of(new Probe.Tcp(bracketed == null ? matcher.group(2) : bracketed, port))
                : Optional.empty();
    }

    private static String written(Probe.Tcp tcp) {
        return IpAddress.beforePort(tcp.host()) + ":" + tcp.port();
    }

    private static void checkHttp(Section section, String key, String text) {
        Phrase form = Phrase.of("write", "http://HOST:PORT/PATH");
        try {
            URI uri = new URI(text);
            if (!"http".equals(uri.getScheme()) || uri.getHost() == null) {
                section.report(
                        key,
                        Phrase.of("is", text),
                        Phrase.of("and-then", form, Phrase.of("use-command")));
            }
        } catch (URISyntaxException e) {
            section.report(key, Phrase.of("is-because", text, e.getReason()), form);
        }
    }

    private static void checkJdbc(Section section, String key, String url) {
        if (!url.startsWith("jdbc:") || url.indexOf(':', 5) < 6) {
            section.report(key, Phrase.of("is", url), Phrase.of("write", "jdbc:KIND:..."));
        }
        if (SECRET_IN_URL.matcher(url).find()) {
            section.report(key, Phrase.of("names-password"), Phrase.of("write-password-file"));
        }
    }
}
