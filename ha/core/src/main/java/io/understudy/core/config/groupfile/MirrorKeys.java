package io.understudy.core.config.groupfile;

import io.understudy.core.config.files.DirectoryKeys;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;

/** The keys of an instance's {@code mirror}. */
final class MirrorKeys {

    static final ValueType<MirrorConfiguration> KIND =
            ValueType.section("[a mirror](#mirror)", MirrorKeys::mirror, MirrorKeys::check);

    private static final long LARGEST = 2L << 40;

    private static final ValueType<Long> SIZE =
            ValueType.TEXT
                    .to(
                            text -> SizeText.parse(text).filter(size -> size <= LARGEST),
                            Phrase.of("write-like", "1G ... 2T", "4G"),
                            SizeText::format)
                    .called("a size up to `2T`");

    private static final ValueType<List<String>> PATHS =
            ValueType.TEXTS
                    .as(
                            paths -> paths.stream().map(DirectoryKeys::normalise).toList(),
                            paths -> paths)
                    .called("a list of absolute paths");

    private MirrorKeys() {}

    static MirrorConfiguration mirror(Keys<MirrorConfiguration> keys) {
        return new MirrorConfiguration(
                keys.required("paths", PATHS, List.of("/var/lib/redis"), m -> m.paths())
                        .describe("directories; a change restarts the instance once"),
                keys.optional("size", SIZE, m -> Optional.of(m.size()).filter(size -> size > 0))
                        .describe(
                                "twice the data, at least `1G`",
                                "the least size of the image, which grows by itself")
                        .orElse(0L),
                keys.rare(
                                "port",
                                ValueType.number(1024, 65535),
                                MirrorConfiguration.DEFAULT_PORT,
                                m -> m.port())
                        .describe("at which the active node accepts the standby"));
    }

    private static void check(Section section, MirrorConfiguration mirror) {
        if (section.isGood("paths") && mirror.paths().isEmpty()) {
            section.report(
                    "paths",
                    Phrase.of("missing"),
                    Phrase.of("write-like", "[/PATH]", "[/var/lib/redis]"));
        }
        for (String path : mirror.paths()) {
            if (!path.matches("(/(?!\\.\\.(/|$))[^/\\p{Cntrl}]+)+")) {
                section.report(
                        "paths",
                        Phrase.of("is", path),
                        Phrase.of("write-like", "/PATH", "/var/lib/redis"));
            } else if (DirectoryKeys.belongsToHost(path)) {
                section.report(
                        "paths", Phrase.of("files.of-host"), Phrase.of("files.of-host.next"));
            }
        }
    }
}
