package io.understudy.core.config.service;

import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The keys of a service of kind {@code container}. */
public final class ContainerKeys {

    static final List<String> NAMES =
            List.of(
                    "runtime",
                    "image",
                    "command",
                    "user",
                    "volumes",
                    "environment-file",
                    "options");

    /** {@code [REGISTRY[:PORT]/]NAME[:TAG][@DIGEST]}. */
    private static final Pattern IMAGE_NAME =
            Pattern.compile(
                    "(?=.{1,400}$)([A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]+)?/)?"
                            + "[a-z0-9][a-z0-9._-]*(/[a-z0-9][a-z0-9._-]*)*"
                            + "(:\\w[\\w.-]{0,127})?(@sha256:[0-9a-f]{64})?");

    /** Both engines know these, and none takes a container out of its control group. */
    private static final List<String> OPTIONS_WITH_VALUE =
            List.of(
                    "--add-host",
                    "--cap-add",
                    "--cap-drop",
                    "--cpu-shares",
                    "--cpus",
                    "--cpuset-cpus",
                    "--device",
                    "--dns",
                    "--dns-search",
                    "--entrypoint",
                    "--group-add",
                    "--hostname",
                    "--label",
                    "--memory",
                    "--memory-reservation",
                    "--memory-swap",
                    "--pids-limit",
                    "--security-opt",
                    "--shm-size",
                    "--stop-signal",
                    "--tmpfs",
                    "--ulimit",
                    "--workdir");

    private static final List<String> SWITCHES = List.of("--init", "--read-only");
    private static final Set<String> NETWORK_OPTIONS =
            Set.of("-p", "-P", "--publish", "--publish-all", "--network", "--net");

    private static final ValueType<String> IMAGE =
            ValueType.TEXT.where(ContainerKeys::isImage, Phrase.of("container.write-image"));
    private static final ValueType<String> USER =
            ValueType.matching(
                    "\\w[\\w.-]*(:\\w[\\w.-]*)?",
                    Phrase.of("write-like", "USER[:GROUP]", "\"1000:1000\""));
    private static final ValueType<List<ContainerVolume>> VOLUMES =
            ValueType.TEXTS
                    .checked(ContainerKeys::checkVolumes)
                    .as(
                            texts ->
                                    texts.stream()
                                            .flatMap(text -> ContainerVolume.parse(text).stream())
                                            .toList(),
                            volumes -> volumes.stream().map(ContainerVolume::toString).toList())
                    .called("a list of SOURCE:TARGET[:ro]");
    private static final ValueType<List<String>> OPTIONS =
            ValueType.TEXTS.checked(ContainerKeys::checkOptions);

    private ContainerKeys() {}

    /** Returns whether a text is the name of an image. */
    public static boolean isImage(String text) {
        return IMAGE_NAME.matcher(text).matches();
    }

    /** Declares the keys; the result is empty without an image. */
    static Optional<ContainerConfiguration> container(Keys<ServiceConfiguration> keys) {
        ContainerRuntime runtime =
                keys.optional(
                                "runtime",
                                ValueType.word(ContainerRuntime.class),
                                of(c -> c.runtime()))
                        .atStart(
                                "`podman`", "the engine of a [container](../operate/containers.md)")
                        .orElse(ContainerRuntime.PODMAN);
        Optional<String> image =
                keys.optional("image", IMAGE, of(c -> c.image()))
                        .atStart("-", "the image of a service of kind `container`");
        List<String> command =
                keys.rare("command", ValueType.TEXTS, List.of(), listOf(c -> c.command()))
                        .atStart("the image's", "the container's command and arguments");
        Optional<String> user =
                keys.optional("user", USER, s -> s.container().flatMap(c -> c.user()))
                        .atStart("the image's", "the user inside the container");
        List<ContainerVolume> volumes =
                keys.rare("volumes", VOLUMES, List.of(), listOf(c -> c.volumes()))
                        .atStart("none", "paths of the host that the container mounts");
        Optional<String> environmentFile =
                keys.optional(
                                "environment-file",
                                ValueType.ABSOLUTE_PATH,
                                s -> s.container().flatMap(c -> c.environmentFile()))
                        .atStart("-", "lines `NAME=VALUE` for the container, such as passwords");
        List<String> options =
                keys.rare("options", OPTIONS, List.of(), listOf(c -> c.options()))
                        .atStart(
                                "none",
                                "[options](../operate/containers.md#options) of the engine");
        return image.map(
                name ->
                        new ContainerConfiguration(
                                runtime, name, command, user, volumes, environmentFile, options));
    }

    private static <T> Function<ServiceConfiguration, Optional<T>> of(
            Function<ContainerConfiguration, T> value) {
        return service -> service.container().map(value);
    }

    private static <T> Function<ServiceConfiguration, List<T>> listOf(
            Function<ContainerConfiguration, List<T>> value) {
        return service -> service.container().map(value).orElse(List.of());
    }

    /** The engines read variables from a file, one on each line. */
    static void checkEnvironment(Section section, ServiceConfiguration service) {
        service.environment()
                .forEach(
                        (name, value) -> {
                            if (value.contains("\n") || value.contains("\r")) {
                                section.report(
                                        "environment." + name,
                                        Phrase.of("container.multi-line"),
                                        Phrase.of("container.multi-line.next"));
                            }
                        });
    }

    private static void checkVolumes(Section section, String key, List<String> volumes) {
        Set<String> targets = new HashSet<>();
        for (int i = 0; i < volumes.size(); i++) {
            String field = key + "[" + i + "]";
            Phrase is = Phrase.of("is", volumes.get(i));
            Optional<ContainerVolume> volume = ContainerVolume.parse(volumes.get(i));
            if (volume.isEmpty()) {
                section.report(field, is, Phrase.of("container.write-volume"));
            } else if (!targets.add(volume.get().target())) {
                section.report(field, is, Phrase.of("container.same-target"));
            }
        }
    }

    private static void checkOptions(Section section, String key, List<String> options) {
        for (int i = 0; i < options.size(); i++) {
            Optional<Phrase> next = correction(options.get(i));
            if (next.isPresent()) {
                section.report(key + "[" + i + "]", Phrase.of("is", options.get(i)), next.get());
            }
        }
    }

    /** Returns what to do about an option; empty if it is allowed. */
    private static Optional<Phrase> correction(String option) {
        String name = option.split("[= ]", 2)[0];
        if (OPTIONS_WITH_VALUE.contains(name)) {
            return option.matches(name + "=\\P{Cntrl}*")
                    ? Optional.empty()
                    : Optional.of(Phrase.of("write", name + "=VALUE"));
        }
        if (name.equals("--restart")) {
            return Optional.of(Phrase.of("container.no-restart"));
        }
        if (NETWORK_OPTIONS.contains(name)) {
            return Optional.of(Phrase.of("container.host-network"));
        }
        return SWITCHES.contains(option)
                ? Optional.empty()
                : Optional.of(
                        Phrase.of(
                                "container.allowed-options",
                                String.join(", ", SWITCHES),
                                String.join(", ", OPTIONS_WITH_VALUE)));
    }
}
