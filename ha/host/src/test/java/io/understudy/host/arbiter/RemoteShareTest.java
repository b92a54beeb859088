package io.understudy.host.arbiter;

import static io.understudy.host.arbiter.ShareTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.text.PhrasedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The protocol on a store in memory, with every fault that {@link RemoteFiles} allows. */
class RemoteShareTest {
    private static final List<String> NODES = List.of("alpha", "beta");
    private static final String MARKER = "understudy-cluster.campus";

    private static final class Store implements RemoteFiles {
        final Set<String> names = new HashSet<>(Set.of(MARKER));
        final List<Runnable> late = new ArrayList<>();
        BooleanSupplier fails = () -> false;
        Optional<Set<String>> cached = Optional.empty();

        @Override
        public String location() {
            return "nas:quorum";
        }

        @Override
        public void create(String name) throws PhrasedIOException {
            if (fails.getAsBoolean()) {
                late.add(() -> names.add(name));
                late.add(() -> names.remove(name));
                throw timeout();
            }
            names.add(name);
        }

        @Override
        public Set<String> list(String... prefixes) throws PhrasedIOException {
            if (fails.getAsBoolean()) {
                throw timeout();
            }
            return cached.orElse(names).stream()
                    .filter(name -> Stream.of(prefixes).anyMatch(name::startsWith))
                    .collect(Collectors.toSet());
        }

        @Override
        public void delete(String prefix) {
            names.removeIf(name -> name.startsWith(prefix));
        }

        private PhrasedIOException timeout() {
            return new PhrasedIOException("heard.arbiter.share-remote-hangs", location());
        }

        Share start(String node) {
            return new RemoteShare(this, "campus", node, 0);
        }
    }

    private final Store store = new Store();

    /** A request that fails between two accesses continues later, which interleaves the nodes. */
    private static Set<String> winners(int seed, boolean crashes) {
        Random random = new Random(seed);
        Store store = new Store();
        store.fails = random::nextBoolean;
        Map<String, Share> processes = new HashMap<>();
        Set<String> winners = new HashSet<>();
        for (int step = 0; step < 30; step++) {
            String node = NODES.get(random.nextInt(2));
            if (crashes && random.nextInt(5) == 0) {
                processes.remove(node);
            }
            if (!store.late.isEmpty() && random.nextInt(3) == 0) {
                store.late.remove(random.nextInt(store.late.size())).run();
            }
            if (wins(processes.computeIfAbsent(node, store::start), node)) {
                winners.add(node);
            }
        }
        store.fails = () -> false;
        for (String node : List.of("beta", "alpha")) {
            if (wins(processes.computeIfAbsent(node, store::start), node)) {
                winners.add(node);
            }
        }
        return winners;
    }

    private static boolean wins(Share share, String node) {
        try {
            return share.claimTerm("1").equals(node);
        } catch (PhrasedIOException undecided) {
            return false;
        }
    }

    @Test
    void timeoutsAndLateWritesLeaveExactlyOneWinner() {
        for (int seed = 0; seed < 2_000; seed++) {
            assertEquals(1, winners(seed, false).size(), "seed " + seed);
        }
    }

    @Test
    void crashesNeverMakeTwoWinners() {
        for (int seed = 0; seed < 5_000; seed++) {
            assertTrue(winners(seed, true).size() <= 1, "seed " + seed);
        }
    }

    @Test
    void firstNodeIsDeniedOnceTheOtherHoldsTheTerm() throws Exception {
        Share alpha = store.start("alpha");
        assertEquals("beta", store.start("beta").claimTerm("1"));
        assertFails("share-undecided", () -> alpha.claimTerm("1"));
        assertTrue(store.start("beta").holdTerm("1"));
        assertEquals("beta", alpha.claimTerm("1"));
        assertEquals("alpha", alpha.claimTerm("10"));
        assertEquals("alpha", new RemoteShare(store, "campus", "alpha", 1).claimTerm("1"));
    }

    @Test
    void holderRepairsARestoredStoreOrLearnsThatItCameTooLate() throws Exception {
        Share beta = store.start("beta");
        beta.claimTerm("1");
        store.delete("term-");
        assertTrue(beta.holdTerm("1"));
        assertEquals("beta", store.start("alpha").claimTerm("1"));

        store.delete("term-");
        assertEquals("alpha", store.start("alpha").claimTerm("1"));
        assertTrue(store.start("alpha").holdTerm("1"));
        assertFalse(beta.holdTerm("1"));
    }

    @Test
    void cachedListingFailsTheChecksAndGrantsNothing() throws Exception {
        Share alpha = store.start("alpha");
        alpha.race("a");
        Set<String> withOwnWrite = Set.copyOf(store.names);
        assertEquals("alpha", store.start("beta").race("a"));
        store.cached = Optional.of(withOwnWrite);
        assertFalse(alpha.showsBoth("a"));
        assertFails("share-stale", alpha::check);
        assertFails("share-stale", () -> alpha.claimTerm("1"));
        store.cached = Optional.empty();
        assertEquals("alpha", alpha.claimTerm("1"));
    }

    @Test
    void directoryOfAMountedShareIsRefused() {
        store.names.add("understudy-cluster");
        assertFails("share-remote-foreign", () -> store.start("alpha").claimTerm("1"));
    }
}
