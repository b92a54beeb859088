package io.understudy.cli.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.record.Recorded;
import io.understudy.core.recovery.Decision;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Recovery;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Situation;
import io.understudy.core.testing.Configured;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replay} says whether decisions come out the same, and which do not. */
class ReplayCommandTest {

    @TempDir private Path directory;
    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

    private static String decision() throws IOException {
        Settings settings =
                Configured.settings(
                        NodeName.of("beta"),
                        InstanceName.of("nms"),
                        NodeName.of("alpha"),
                        NodeName.of("beta"),
                        Timers.FAST,
                        true,
                        false,
                        Settings.Data.NONE);
        Moment now = new Moment(7);
        Situation before = Situation.begin(now);
        Event event = new Event.Start();
        Decision decision = new Recovery(settings).decide(before, event, now);
        Recorded line =
                new Recorded(
                        "2026-11-20T09:00:00Z",
                        settings.self(),
                        settings.instance(),
                        0,
                        now,
                        event,
                        Optional.of(new Recorded.Whole(settings, before)),
                        decision.situation().phase().name(),
                        Recorded.effects(decision));
        return new ObjectMapper().writeValueAsString(line.tree());
    }

    private Path file(String... lines) throws IOException {
        return Files.write(directory.resolve("decisions.jsonl"), List.of(lines));
    }

    @Test
    void whatComesOutTheSameIsDone() throws IOException {
        int exit =
                terminal.run(
                        "instance", "replay", file("{\"scenario\":\"x\"}", decision()).toString());
        assertEquals(ExitCode.DONE, exit, terminal.err());
        assertTrue(terminal.out().contains("1 decisions replayed: 1 identical, 0 different"));
    }

    @Test
    void aDifferenceIsShownAndFails() throws IOException {
        String other = decision().replace("\"ReadLease\"", "\"Nudge\"");
        assertEquals(ExitCode.FAILED, terminal.run("instance", "replay", file(other).toString()));
        assertTrue(terminal.out().contains("then: STANDBY; Nudge"), terminal.out());
        assertTrue(terminal.out().contains("now:  STANDBY; ReadLease"), terminal.out());
    }

    private static String earlier() throws IOException {
        try (InputStream in =
                ReplayCommandTest.class.getResourceAsStream("recorded-by-0.1.jsonl")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    @Test
    void linesOfTheFirstVersionAreNamedAndTheRestIsTakenAgain() throws IOException {
        int exit = terminal.run("instance", "replay", file(earlier(), decision()).toString());
        assertEquals(ExitCode.DONE, exit, terminal.err());
        List<String> said = terminal.out().lines().toList();
        assertEquals(2, said.size(), terminal.out());
        assertTrue(said.get(0).startsWith("6 decisions were skipped: version 0.1"), said.get(0));
        assertEquals(
                "1 decisions replayed: 1 identical, 0 different. Skipped: 0 after a gap,"
                        + " 0 unreadable.",
                said.get(1));
    }

    @Test
    void aFileOfTheFirstVersionAloneIsNoFailure() throws IOException {
        int exit = terminal.run("instance", "replay", file(earlier()).toString());
        assertEquals(ExitCode.DONE, exit, terminal.err());
        assertTrue(terminal.out().contains("version 0.1 recorded them"), terminal.out());
    }

    @Test
    void whatIsNoDecisionIsRefused() throws IOException {
        assertEquals(
                ExitCode.FAILED, terminal.run("instance", "replay", file("no", "{}").toString()));
        assertTrue(terminal.err().contains("contains no decision"), terminal.err());
        assertEquals(ExitCode.FAILED, terminal.run("instance", "replay", "/nowhere/at/all"));
        assertTrue(terminal.err().contains("Cannot read the file"), terminal.err());
    }
}
