package io.understudy.cluster.events;

import io.understudy.cluster.register.RestoredRegister;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.view.EventView;
import io.understudy.text.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Makes restored event files the log of a new cluster, which numbers on from their end. */
public final class RestoredEventLog {

    private static final EventFiles.Limits KEEP_ALL =
            new EventFiles.Limits(
                    1 << 20, Integer.MAX_VALUE, Duration.ofDays(NodeConfiguration.MOST_EVENT_DAYS));

    private RestoredEventLog() {}

    /**
     * Appends one event and records it as the end of the log.
     *
     * @param directory {@code DATA/events} of a member that is not running
     */
    public static void resume(Path directory, Clock clock, String code, Map<String, String> details)
            throws IOException {
        EventFiles files = new EventFiles(directory.resolve("log"), KEEP_ALL, clock, alarm -> {});
        files.append(
                List.of(
                        new EventView(
                                files.last() + 1,
                                OffsetDateTime.now(clock).truncatedTo(ChronoUnit.MILLIS).toString(),
                                details.get("node"),
                                null,
                                "INFO",
                                code,
                                details,
                                Messages.in(Locale.ENGLISH)
                                        .event(code, Optional.empty(), details))));
        RestoredRegister.write(
                directory.resolve("voter"),
                "end",
                1,
                new EventTail(files.last(), Map.of(), List.of()).text());
    }
}
