package io.understudy.core.config.service;

import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.config.service.Hook.Moment;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The keys of {@code hooks}, one for each moment, and those of a hook. */
public final class HookKeys {

    public static final ValueType<List<Hook>> KIND =
            ValueType.section("[hooks](#hooks)", HookKeys::hooks, (section, hooks) -> {});

    public static final ValueType<Duration> LIMIT =
            ValueType.duration(Duration.ofMillis(100), Duration.ofSeconds(60));

    public static final ValueType<List<String>> RUN =
            new ValueType<>("a program's absolute path, and its arguments", HookKeys::run, r -> r);

    private HookKeys() {}

    public static List<Hook> hooks(Keys<List<Hook>> keys) {
        List<Hook> hooks = new ArrayList<>();
        for (Moment moment : Moment.values()) {
            ValueType<Hook> kind =
                    ValueType.section(
                            "[a hook](#a-hook)", one -> hook(one, moment), HookKeys::check);
            keys.optional(
                            ConfigSyntax.of(moment),
                            kind,
                            all -> all.stream().filter(h -> h.moment() == moment).findFirst())
                    .describe("[when](../operate/groups.md#hooks)")
                    .ifPresent(hooks::add);
        }
        return hooks;
    }

    public static Hook hook(Keys<Hook> keys, Moment moment) {
        return new Hook(
                moment,
                keys.rare("run", RUN, List.of(), h -> h.run()).describe("-", "run without a shell"),
                keys.or("limit", LIMIT, Duration.ofSeconds(5), h -> h.limit())
                        .describe("timeout, after which it is killed with its child processes"),
                keys.rare("required", ValueType.FLAG, false, h -> h.required())
                        .describe(
                                "the instance does not start here if it fails: `before-start` only"));
    }

    private static Optional<List<String>> run(Section section, String key) {
        int before = section.problems().size();
        List<String> run = ValueType.TEXTS.read(section, key).orElse(List.of());
        if (run.isEmpty() && section.problems().size() == before) {
            section.report(
                    key, Phrase.of("missing"), Phrase.of("write-command", "[\"/etc/dns-update\"]"));
        } else if (!run.isEmpty() && !run.get(0).startsWith("/")) {
            section.report(
                    key, Phrase.of("begins-with", run.get(0)), Phrase.of("write-whole-path"));
        }
        return Optional.of(run);
    }

    private static void check(Section section, Hook hook) {
        if (hook.required() && hook.moment() != Moment.BEFORE_START) {
            section.report(
                    "required",
                    Phrase.of("true-for", ConfigSyntax.of(hook.moment())),
                    Phrase.of("remove-required"));
        }
    }
}
