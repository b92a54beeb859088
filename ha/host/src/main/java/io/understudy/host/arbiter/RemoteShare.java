package io.understudy.host.arbiter;

import io.understudy.text.PhrasedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A share without an exclusive create. A node writes its claim and then lists the directory; it
 * wins if the other node has no claim. After a tie, the node with the later name withdraws.
 *
 * <p>Both cannot win, because the later of two listings has both claims, and because:
 *
 * <ol>
 *   <li>A claim counts only if its write has succeeded before the listing began.
 *   <li>No claim is deleted or written twice; a second write that fails could remove it.
 *   <li>A withdrawal names one {@link Ballot}, which has not won and never will. So it is harmless
 *       however late it lands, and needs no state on the node's disk.
 * </ol>
 *
 * <p>A restarted node cannot know whether its earlier ballot won, and leaves it in force. After a
 * crash between a tie and the withdrawal, the term thus has no winner until the nodes talk.
 *
 * <p>The files are {@code term-N_NODE_BALLOT_WRITE.claim}, {@code term-N_NODE_BALLOT.withdrawn},
 * {@code term-N_NODE.held} and {@code race-ID_NODE}. Node names have no underscore or full stop.
 */
final class RemoteShare implements Share {
    private static final String MARKER = "understudy-cluster";
    private static final String CLAIM = ".claim";
    private static final String WITHDRAWN = ".withdrawn";
    private static final String HELD = ".held";

    private final RemoteFiles files;
    private final String cluster;
    private final String node;
    private final long generation;
    private Ballot ballot;

    /** This process's attempt to win a term, across retries. */
    private final class Ballot {
        final String term;
        final String name;
        Optional<String> claim = Optional.empty();
        Optional<String> yieldsTo = Optional.empty();
        boolean won;

        Ballot(String term) {
            this.term = term;
            name = term + node + "_" + randomId();
        }
    }

    RemoteShare(RemoteFiles files, String cluster, String node, long generation) {
        this.files = files;
        this.cluster = cluster;
        this.node = node;
        this.generation = generation;
    }

    @Override
    public void prepare() throws PhrasedIOException {
        if (files.list(MARKER).isEmpty()) {
            files.create(marker());
        }
        listMarked(MARKER);
    }

    @Override
    public void prepareNew() throws PhrasedIOException {
        if (!files.list("term-").isEmpty()) {
            throw failure("heard.arbiter.share-used");
        }
        prepare();
    }

    @Override
    public void check() throws PhrasedIOException {
        String id = UUID.randomUUID().toString();
        race(id);
        boolean listed = listMarked(raceFiles(id)).contains(raceFiles(id) + node);
        endRace(id);
        if (!listed) {
            throw failure("heard.arbiter.share-stale");
        }
    }

    @Override
    public synchronized String claimTerm(String number) throws PhrasedIOException {
        String term = termFiles(number);
        if (ballot == null || !ballot.term.equals(term)) {
            ballot = new Ballot(term);
        }
        if (ballot.yieldsTo.isEmpty()) {
            Set<String> listed = claimAndList();
            Optional<String> holder = otherHolder(listed);
            if (holder.isPresent()) {
                return holder.get();
            }
            Optional<String> rival = rival(listed);
            if (ballot.won || rival.isEmpty()) {
                ballot.won = true;
                return node;
            }
            if (node.compareTo(rival.get()) < 0) {
                throw failure("heard.arbiter.share-undecided");
            }
            ballot.yieldsTo = rival;
        }
        // A node that is told that it has lost asks no more, so the withdrawal comes first.
        files.create(ballot.name + WITHDRAWN);
        return ballot.yieldsTo.get();
    }

    private Set<String> claimAndList() throws PhrasedIOException {
        if (ballot.claim.isEmpty()) {
            String claim = ballot.name + "_" + randomId() + CLAIM;
            files.create(claim);
            ballot.claim = Optional.of(claim);
        }
        Set<String> listed = listMarked(ballot.term);
        if (!listed.contains(ballot.claim.get())) {
            // The store lags, or was restored. The next request claims again.
            ballot = null;
            throw failure("heard.arbiter.share-stale");
        }
        return listed;
    }

    private Optional<String> rival(Set<String> listed) {
        return ofOtherNode(listed)
                .filter(name -> name.endsWith(CLAIM))
                .filter(name -> !listed.contains(withdrawalOf(name)))
                .map(RemoteShare::writer)
                .findFirst();
    }

    private static String withdrawalOf(String claim) {
        return claim.substring(0, claim.lastIndexOf('_')) + WITHDRAWN;
    }

    private Optional<String> otherHolder(Set<String> listed) {
        return ofOtherNode(listed)
                .filter(name -> name.endsWith(HELD))
                .map(RemoteShare::writer)
                .findFirst();
    }

    @Override
    public boolean holdTerm(String number) throws PhrasedIOException {
        String term = termFiles(number);
        Set<String> listed = listMarked(term);
        if (!listed.contains(term + node + HELD)) {
            files.create(term + node + HELD);
        }
        return otherHolder(listed).isEmpty();
    }

    /** Listing first also fills any cache, which {@link #showsBoth} then exposes. */
    @Override
    public String race(String id) throws PhrasedIOException {
        Set<String> earlier = listMarked(raceFiles(id));
        files.create(raceFiles(id) + node);
        return ofOtherNode(earlier).map(RemoteShare::writer).findFirst().orElse(node);
    }

    @Override
    public boolean showsBoth(String id) throws PhrasedIOException {
        Set<String> listed = listMarked(raceFiles(id));
        return listed.contains(raceFiles(id) + node) && ofOtherNode(listed).findAny().isPresent();
    }

    @Override
    public void endRace(String id) throws PhrasedIOException {
        files.delete(raceFiles(id));
    }

    /** Lists files together with the marker, so that both come from the same directory. */
    private Set<String> listMarked(String prefix) throws PhrasedIOException {
        Set<String> listed = files.list(MARKER, prefix);
        // This includes the marker of a mounted share, whose term files would not count here.
        if (listed.stream().anyMatch(name -> name.startsWith(MARKER) && !name.equals(marker()))) {
            throw new PhrasedIOException(
                    "heard.arbiter.share-remote-foreign", files.location(), marker());
        }
        if (!listed.contains(marker())) {
            throw new PhrasedIOException(
                    "heard.arbiter.share-remote-unmarked", files.location(), marker());
        }
        return listed;
    }

    private Stream<String> ofOtherNode(Set<String> listed) {
        return listed.stream()
                .filter(name -> !name.startsWith(MARKER) && !writer(name).equals(node));
    }

    private static String writer(String name) {
        return name.substring(name.indexOf('_') + 1).split("[_.]", 2)[0];
    }

    private String marker() {
        return MARKER + "." + cluster;
    }

    private String termFiles(String number) {
        return Share.fileName("term-", number, generation) + "_";
    }

    private String raceFiles(String id) {
        return Share.fileName("race-", id, generation) + "_";
    }

    private static String randomId() {
        return Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
    }

    private PhrasedIOException failure(String key) {
        return new PhrasedIOException(key, files.location());
    }
}
