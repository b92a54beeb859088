package io.understudy.cluster.casting;

import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.member.MemberDisk;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.core.casting.CastingRole;
import io.understudy.core.casting.OrderResult;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.NoQuorumException;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
class CastingServiceTest {

    private static final String OLD_ADDRESS = "127.81.2.2";
    private static final String NEW_ADDRESS = "127.81.2.5";
    private static final InstanceName ONE = InstanceName.of("one");
    private static final InstanceName TWO = InstanceName.of("two");

    /** A pause on a busy host makes the nodes rejoin, during which calls have no majority. */
    private static final ConditionFactory EVENTUALLY =
            await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(20))
                    .ignoreException(CompletionException.class);

    private PairMember alpha;
    private PairMember beta;

    @BeforeEach
    void pair(@TempDir Path root) throws IOException {
        TestNodes nodes = TestNodes.onFreePorts();
        alpha = new PairMember(nodes, ALPHA, root);
        beta = new PairMember(nodes, BETA, root);
        alpha.start();
        beta.start();
        awaitTogether();
        write(alpha.peering.configuration(), "shared");
    }

    @AfterEach
    void stop() throws IOException {
        alpha.crash();
        beta.crash();
    }

    @Test
    void aNodeThatWasAwayWaitsForTheHolderAndThenGetsItsChanges() throws IOException {
        beta.shutDown();
        awaitAlone(alpha);
        alpha.shutDown();
        alpha.start();
        write(alpha.peering.configuration(), "changed after a reboot");
        alpha.shutDown();

        beta.start();
        assertNoMajority(beta);
        alpha.start();
        awaitTogether();

        awaitText(beta.peering.configuration(), "changed after a reboot");
        assertEquals(List.of(), beta.splits);
    }

    @Test
    void aNodeRejoinsFromANewAddressOnceTheRunningOnesFileHasIt() throws IOException {
        beta.shutDown();
        awaitAlone(alpha);
        beta.editNodeFile(OLD_ADDRESS, NEW_ADDRESS);
        beta.start();
        assertNoMajority(beta);
        assertEquals(OLD_ADDRESS, alpha.peering.node().otherVoter().address());

        alpha.editNodeFile(OLD_ADDRESS, NEW_ADDRESS);

        awaitTogether();
        assertEquals(NEW_ADDRESS, alpha.peering.node().otherVoter().address());
        write(beta.peering.configuration(), "from the new address");
        awaitText(alpha.peering.configuration(), "from the new address");
        EVENTUALLY.until(
                () ->
                        join(alpha.leases.hold(ONE, new Epoch(1), Duration.ofSeconds(5)))
                                == LeaseOutcome.GIVEN);
    }

    @Test
    void aNewAddressIsRefusedWhileTheNodeIsHeardAtTheOldOne(@TempDir Path other)
            throws IOException {
        alpha.editNodeFile(OLD_ADDRESS, NEW_ADDRESS);
        PairMember duplicate =
                new PairMember(TestNodes.at(alpha.peering.node().clusterPort()), BETA, other);
        duplicate.editNodeFile(OLD_ADDRESS, NEW_ADDRESS);
        duplicate.start();
        try {
            EVENTUALLY.until(() -> alpha.events().toString().contains("MEMBER_ADDRESS_DIFFERS"));
            assertEquals(OLD_ADDRESS, alpha.peering.node().otherVoter().address());
        } finally {
            duplicate.crash();
        }
    }

    @Test
    void theLauncherGivesTheVoteUnlessItsNodeIsAlone() throws IOException {
        beta.crash();
        awaitAlone(alpha);
        alpha.crash();

        assertEquals(
                CastingRole.ALONE,
                CastingFile.give(alpha.data, Instant.now(), () -> true).orElseThrow().role());
        assertEquals(
                CastingRole.OUT,
                CastingFile.give(beta.data, Instant.now(), () -> true).orElseThrow().role());
        beta.start();
        assertEquals(CastingRole.OUT, beta.record().role());
    }

    @Test
    void aWrongOrderMakesASplitThatKeepsWhatOnlyOneSideWrote() throws IOException {
        log(alpha, "BEFORE");
        EVENTUALLY.until(() -> beta.events().size() == 1);
        beta.crash();
        awaitAlone(alpha);
        write(alpha.peering.configuration(), "alpha 1");
        write(alpha.peering.configuration(), "alpha 2");
        write(alpha.peering.people(), "only alpha");
        serve(alpha, ALPHA, ONE, 7);
        serve(alpha, ALPHA, TWO, 3);
        log(alpha, "ON_ALPHA");
        alpha.crash();

        beta.start();
        order(beta);
        write(beta.peering.configuration(), "beta");
        serve(beta, BETA, ONE, 2);
        log(beta, "ON_BETA");
        EVENTUALLY.until(
                () ->
                        join(
                                        beta.leases.hold(
                                                InstanceName.of("three"),
                                                new Epoch(1),
                                                Duration.ofMinutes(2)))
                                == LeaseOutcome.GIVEN);
        alpha.start();
        awaitTogether();

        for (PairMember member : List.of(alpha, beta)) {
            awaitText(member.peering.configuration(), "beta");
            awaitText(member.peering.people(), "only alpha");
            EVENTUALLY.until(
                    () ->
                            member.peering.configuration().former().stream()
                                    .anyMatch(former -> former.text().equals("alpha 2")));
            EVENTUALLY.untilAsserted(
                    () ->
                            assertEquals(
                                    List.of("1 BEFORE", "2 ON_BETA", "3 ON_ALPHA"),
                                    member.events()));
            assertEquals(entry(BETA, ONE, 8), read(member, ONE));
            assertEquals(entry(ALPHA, TWO, 4), read(member, TWO));
            assertEquals(Set.of(ONE), member.splits.get(0).instances());
        }
        assertEquals(alpha.splits.get(0), beta.splits.get(0));
    }

    @Test
    void theLossOfTheHoldersDiskMustBeAccepted() throws IOException {
        beta.crash();
        CastingFile.give(beta.data, Instant.now(), () -> true);
        alpha.crash();
        DurableFile.removeTree(alpha.data);
        MemberDisk.open(alpha.data).recover();
        alpha.start();
        beta.start();
        EVENTUALLY.until(() -> beta.casting.state().orElseThrow().peer().isPresent());
        assertNoMajority(beta);

        order(beta);

        awaitTogether();
        awaitText(alpha.peering.configuration(), "shared");
    }

    @Test
    void aDamagedRegisterIsReplacedByTheOtherNodes() throws IOException {
        beta.crash();
        Files.writeString(beta.data.resolve("configuration/voter/group.register"), "damaged");
        beta.start();

        write(beta.peering.configuration(), "repaired");

        awaitText(alpha.peering.configuration(), "repaired");
    }

    @Test
    void aDamagedRecordPreventsTheStart() throws IOException {
        beta.crash();
        Files.writeString(beta.data.resolve("casting/record.json"), "{}");

        String message = assertThrows(IOException.class, beta::start).getMessage();

        assertTrue(
                message.contains("record.json is damaged") && message.contains("--recover"),
                message);
    }

    private void awaitTogether() {
        EVENTUALLY.until(
                () ->
                        alpha.record().role() == CastingRole.TOGETHER
                                && alpha.record().equals(beta.record()));
    }

    private static void awaitAlone(PairMember member) {
        EVENTUALLY.until(() -> member.record().role() == CastingRole.ALONE);
    }

    private static void order(PairMember member) {
        EVENTUALLY.until(() -> member.casting.order() == OrderResult.DONE);
    }

    private static void assertNoMajority(PairMember member) {
        CompletionException failure =
                assertThrows(
                        CompletionException.class,
                        () ->
                                join(
                                        member.peering
                                                .configuration()
                                                .change("test", text -> "refused")));
        assertInstanceOf(NoQuorumException.class, failure.getCause());
        assertEquals(
                LeaseOutcome.UNANSWERED,
                join(member.leases.hold(ONE, new Epoch(1), Duration.ofSeconds(3))));
    }

    private static void write(ReplicatedConfiguration document, String text) {
        EVENTUALLY.until(() -> join(document.change("test", before -> text)).equals(text));
    }

    private static void awaitText(ReplicatedConfiguration document, String text) {
        EVENTUALLY.untilAsserted(
                () -> assertEquals(Optional.of(text), document.current().map(Document::text)));
    }

    private static void log(PairMember member, String code) {
        member.peering.events().append(null, "INFO", code, Map.of(), code);
        EVENTUALLY.until(() -> member.events().stream().anyMatch(event -> event.endsWith(code)));
    }

    private static void serve(PairMember member, NodeName name, InstanceName instance, long epoch) {
        EVENTUALLY.until(
                () ->
                        join(member.peering.ledger().write(entry(name, instance, epoch)))
                                == Ledger.Written.STORED);
    }

    private static LedgerEntry read(PairMember member, InstanceName instance) {
        return EVENTUALLY
                .until(() -> join(member.peering.ledger().read(instance)), Optional::isPresent)
                .orElseThrow();
    }

    private static LedgerEntry entry(NodeName holder, InstanceName instance, long epoch) {
        return new LedgerEntry(
                instance,
                new Epoch(epoch),
                0,
                holder,
                Set.of(holder),
                holder,
                Reason.NORMAL,
                false,
                Set.of());
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
