package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.catalog.Destination;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.SetBlocks;
import io.understudy.backup.set.SetException;
import io.understudy.backup.set.SetException.Kind;
import io.understudy.backup.set.SetId;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.backup.testing.TestShare;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class BackupWorkTest {

    @TempDir Path data;

    /** Else the job that sends the set sees it end first, and its word hides the cause. */
    @Test
    void whatWentWrongIsToldBeforeThoseWhoFollowTheSetSeeItEnd() throws Exception {
        try (LoopbackNode node =
                new LoopbackNode(LoopbackNode.ALPHA, LoopbackNode.freePort(), data)) {
            node.groups = List.of(ColdScheduleTest.group());
            node.active = Optional.of(LoopbackNode.ALPHA);
            Places places = new Places(node);
            Cold cold = places.find(ColdScheduleTest.IMC, "settings").orElseThrow();
            Run run = run(node);
            RunPart part = run.part("settings").orElseThrow();
            List<SetBlocks> follower = new ArrayList<>();
            List<Kind> seen = new ArrayList<>();

            Runnable begun =
                    () -> {
                        follower.add(follow(places, cold, part));
                        // What nobody can write down ends the dump in its middle.
                        node.events.add(null);
                    };
            assertThrows(
                    EngineException.class,
                    () ->
                            new BackupWork(node, places, null)
                                    .dump(run, part, cold, begun, e -> seen.add(next(follower))));
            seen.add(next(follower));

            assertEquals(List.of(Kind.STALLED, Kind.UNFINISHED), seen);
            follower.get(0).close();
        }
    }

    private static SetBlocks follow(Places places, Cold cold, RunPart part) {
        try {
            SetId set = new SetId(part.set().orElseThrow());
            return places.backups(cold.plan()).blocks(cold.instance(), cold.name(), set, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Kind next(List<SetBlocks> follower) {
        return assertThrows(SetException.class, () -> follower.get(0).next(Duration.ofMillis(1)))
                .kind();
    }

    private static Run run(LoopbackNode node) {
        CopyRequest request =
                new CopyRequest(
                        CopyRequest.Kind.BACKUP,
                        ColdScheduleTest.IMC,
                        List.of("settings"),
                        Optional.empty(),
                        false,
                        "test");
        return new Run(
                "1",
                request,
                request.databases(),
                node.node().name(),
                node.wall().instant(),
                node.nanos());
    }

    @Test
    void nothingIsWrittenToTheLocalDiskWhenTheShareIsGone() throws Exception {
        try (LoopbackNode node =
                        new LoopbackNode(LoopbackNode.ALPHA, LoopbackNode.freePort(), data);
                TestShare share = new TestShare(data.resolve("copies/backup"))) {
            node.groups = List.of(ColdScheduleTest.group());
            node.active = Optional.of(LoopbackNode.ALPHA);
            Places places = new Places(node);
            Cold cold = places.find(ColdScheduleTest.IMC, "settings").orElseThrow();
            Executable backUp =
                    () -> {
                        Run run = run(node);
                        new BackupWork(node, places, null)
                                .dump(
                                        run,
                                        run.part("settings").orElseThrow(),
                                        cold,
                                        () -> {},
                                        e -> {});
                    };
            assertDoesNotThrow(backUp);
            share.unmount();
            Failure failure = Failure.of(assertThrows(BackupRefusedException.class, backUp));
            String chinese =
                    PeerJson.read(PeerJson.write(failure), Failure.class).phrase().in(Locale.CHINA);
            assertFalse(
                    chinese.replace(data.toString(), "").matches("(?s).*[a-z]{2} [a-z]{2}.*"),
                    chinese);
            assertEquals(0, data.resolve("copies/backup").toFile().list().length);

            Files.delete(new Destination(data, "copies/backup").recordFile());
            assertDoesNotThrow(backUp);
        }
    }
}
