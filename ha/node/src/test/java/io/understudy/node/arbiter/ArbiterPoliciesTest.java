package io.understudy.node.arbiter;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.casting.Arbiter;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.node.NodeName;
import io.understudy.host.arbiter.DirectoryShare;
import io.understudy.host.arbiter.FenceDrill;
import io.understudy.host.arbiter.FenceFiles;
import io.understudy.host.arbiter.GatewayMonitor;
import io.understudy.host.arbiter.Share;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class ArbiterPoliciesTest {
    @TempDir Path data;
    @TempDir Path mount;

    private volatile Path peerMount;
    private volatile BooleanSupplier peerRuns = () -> true;

    private final ArbiterPeer peer =
            new ArbiterPeer() {
                @Override
                public boolean answers() {
                    return peerRuns.getAsBoolean();
                }

                @Override
                public Optional<String> race(String id) {
                    return answers()
                            ? Optional.of(assertDoesNotThrow(() -> beta().race(id)))
                            : Optional.empty();
                }
            };

    @BeforeEach
    void prepare() throws IOException {
        peerMount = mount;
        beta().prepare();
        Files.createFile(data.resolve("beta"));
        Files.writeString(data.resolve("options"), "\uFEFF# the other node\r\nplug = beta\r\n");
        Files.writeString(
                        data.resolve("agent"),
                        """
    #!/bin/sh
    cd "${0%/*}" && eval "$(cat)"
    case $action in
        on) : >"$plug" ;;
        off) rm -f "$plug" ;;
        status) [ -e "$plug" ] || exit 2 ;;
    esac
    """)
                .toFile()
                .setExecutable(true);
    }

    private Share beta() {
        return new DirectoryShare(peerMount, "campus", "beta");
    }

    private SharePolicy share() {
        return new SharePolicy(
                new DirectoryShare(mount, "campus", "alpha"),
                mount.toString(),
                NodeName.of("alpha"),
                peer,
                data);
    }

    private FencePolicy fence() {
        return new FencePolicy(fenceSettings(), peer, data);
    }

    private ArbiterSettings fenceSettings() {
        return new ArbiterSettings(
                Arbiter.FENCE,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(data + "/agent"),
                Optional.of(data + "/options"),
                Optional.empty(),
                Optional.empty());
    }

    private void drill() throws IOException {
        new FenceDrill(data).run(FenceFiles.agent(fenceSettings()), peerRuns, () -> {});
    }

    private boolean isPowered() {
        return Files.exists(data.resolve("beta"));
    }

    private static void assertFails(String key, Executable action) {
        assertEquals(
                "heard.arbiter." + key,
                Phrase.cause(assertThrows(PhrasedIOException.class, action)).key());
    }

    @Test
    void verifiedShareDecidesAfterARestartWithoutThePeer() throws IOException {
        assertFails("share-unverified", () -> share().ask(1));
        share().check();
        beta().claimTerm("1");
        peerRuns = () -> false;
        share().check();
        assertEquals(ArbiterAnswer.DENIED, share().ask(1));
        assertEquals(ArbiterAnswer.GRANTED, share().ask(2));
        assertEquals(ArbiterAnswer.GRANTED, share().ask(2));
    }

    @Test
    void holderRepairsARestoredShareOrReportsThatItCameTooLate() throws IOException {
        share().hold(3);
        Files.delete(mount.resolve("term-3"));
        share().hold(3);
        assertEquals("alpha", beta().claimTerm("3"));
        Files.delete(mount.resolve("term-3"));
        beta().claimTerm("3");
        assertFails("share-taken", () -> share().hold(3));
    }

    @Test
    void separateDirectoriesGrantNothingUntilTheMountIsCorrected(@TempDir Path other)
            throws IOException {
        share().check();
        peerMount = other;
        beta().prepare();
        GatewayMonitor loopback = new GatewayMonitor(Optional.empty(), "127.0.0.1", List.of());
        try (MonitoredArbiter arbiter =
                new MonitoredArbiter(share(), loopback, Optional.empty(), false, () -> true)) {
            await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> arbiter.problem().map(Phrase::key),
                            Optional.of("heard.arbiter.share-separate")::equals);
            assertEquals(ArbiterAnswer.UNAVAILABLE, arbiter.ask(1));
            peerMount = mount;
            await().atMost(Duration.ofMinutes(1)).until(() -> arbiter.problem().isEmpty());
            assertEquals(ArbiterAnswer.GRANTED, arbiter.ask(1));
        }
    }

    @Test
    void fenceWarnsUntilTheDrillOfItsTargetHasPassed() throws IOException {
        peerRuns = this::isPowered;
        FencePolicy fence = fence();
        fence.check();
        assertEquals("heard.arbiter.drill-missing", fence.warning().orElseThrow().key());
        drill();
        assertTrue(isPowered());
        assertEquals(Optional.empty(), fence.warning());
        assertEquals(ArbiterAnswer.GRANTED, fence.ask(1));
        assertFalse(isPowered());
        fence.check();
        assertFails("drill-no-peer", this::drill);
        Files.writeString(data.resolve("options"), "plug=gamma");
        assertTrue(fence.warning().isPresent());
        assertFails("fence-unverified", () -> fence.ask(2));
    }

    @Test
    void agentThatReportsARunningPeerAsOffIsNotUsed() throws IOException {
        FencePolicy fence = fence();
        fence.check();
        Files.delete(data.resolve("beta"));
        assertFails("fence-wrong", fence::check);
        peerRuns = () -> false;
        assertFails("fence-unverified", () -> fence.ask(1));
    }

    @Test
    void agentThatPowersOffAnotherHostIsNotUsedAgain() throws IOException {
        FencePolicy fence = fence();
        fence.check();
        assertFails("drill-failed", () -> fence.ask(1));
        Files.createFile(data.resolve("beta"));
        assertFails("drill-failed", this::drill);
        assertFails("drill-failed", () -> fence().ask(1));
        assertTrue(isPowered());
    }

    @Test
    void invalidOptionsAreRefused() throws IOException {
        for (String text : List.of("hunter2", "action=reboot", "plug=a\nplug=b")) {
            Files.writeString(data.resolve("options"), text);
            assertFails("fence-line", fence()::check);
        }
        Files.delete(data.resolve("options"));
        assertFails("fence-file", fence()::check);
    }
}
