package io.understudy.cluster.peer;

import io.understudy.cluster.peer.Introduction.Refused;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Refuses members that contradict this one's node file, and tells of each once in a while. */
final class Gate {

    private static final long TELL_AGAIN_NANOS = 300_000_000_000L;
    private static final int TOLD = 64;

    private final NodeName self;
    private final String version;
    private volatile Members members;
    private volatile Supplier<Optional<NodeConfiguration>> reload = Optional::empty;
    private volatile Predicate<Member> mayMove = member -> false;
    private final Map<Refused, Long> told = new ConcurrentHashMap<>();
    private volatile Consumer<Refused> listener = refused -> {};
    private volatile BiFunction<NodeName, String, Optional<Phrase>> further =
            (member, path) -> Optional.empty();

    /** The members in force, and whether a witness was ever added or removed. */
    private record Members(Map<String, String> addresses, Introduction own, boolean changed) {
        Members with(Member moved) {
            Map<String, String> changedAddresses = new HashMap<>(addresses);
            changedAddresses.put(moved.name().value(), moved.address());
            return new Members(Map.copyOf(changedAddresses), own, changed);
        }

        /** An invited witness may start, but learns nothing before it has its vote. */
        boolean isWaiting(NodeName member, String path) {
            return changed
                    && own.voters().size() == 2
                    && !own.voters().contains(member.value())
                    && !path.equals(PeerServer.ADMISSION_PATH);
        }

        /**
         * Connections outlive a change of the voters, whose own protocol keeps the majorities
         * overlapping. A new disk has not taken part in that, so it must name the present voters.
         */
        boolean comparesVoters(String path) {
            return !path.startsWith("/membership/")
                    && (!changed || path.equals(PeerServer.ENROLMENT_PATH));
        }
    }

    Gate(NodeConfiguration node, String version) {
        this.self = node.name();
        this.version = version;
        this.members =
                new Members(Introduction.addresses(node), Introduction.of(node, version), false);
    }

    synchronized void useMembers(NodeConfiguration node) {
        members =
                new Members(
                        Introduction.addresses(node),
                        Introduction.of(node, version),
                        node.members().size() <= 3);
    }

    void reloadBy(Supplier<Optional<NodeConfiguration>> source) {
        reload = source;
    }

    void allowMoves(Predicate<Member> rule) {
        mayMove = rule;
    }

    private synchronized Members move(Member moved) {
        members = members.with(moved);
        return members;
    }

    void refuse(BiFunction<NodeName, String, Optional<Phrase>> rule) {
        further = rule;
    }

    void listen(Consumer<Refused> next) {
        listener = next;
    }

    /**
     * Returns why a call is refused, or nothing.
     *
     * @param introduction what the member says of itself
     */
    Optional<Phrase> refusal(NodeName member, String introduction, String path) {
        return check(members, member, introduction, path)
                .flatMap(
                        refusal -> {
                            Optional<NodeConfiguration> newer = reload.get();
                            newer.ifPresent(this::useMembers);
                            return newer.isEmpty()
                                    ? Optional.of(refusal)
                                    : check(members, member, introduction, path);
                        });
    }

    private Optional<Phrase> check(
            Members known, NodeName member, String introduction, String path) {
        if (!known.addresses().containsKey(member.value())) {
            return Optional.of(Phrase.of("peer.caller-unknown", member, self));
        }
        if (known.isWaiting(member, path)) {
            return Optional.of(Phrase.of("peer.invited", member));
        }
        Optional<Introduction> theirs = Introduction.decode(introduction);
        if (theirs.isEmpty()) {
            return Optional.of(Phrase.of("peer.anonymous"));
        }
        Introduction said =
                known.comparesVoters(path)
                        ? theirs.get()
                        : theirs.get().withVoters(known.own().voters());
        Optional<Refused> refused = known.own().contradiction(known.addresses(), member, said);
        if (refused.isEmpty()) {
            return further.apply(member, path);
        }
        Member caller = new Member(member, said.address());
        if (refused.get().why() == Introduction.Contradiction.MEMBER_ADDRESS_DIFFERS
                && mayMove.test(caller)) {
            return check(move(caller), member, introduction, path);
        }
        tell(refused.get());
        return refused.map(r -> r.sentence(self));
    }

    private void tell(Refused refused) {
        long now = System.nanoTime();
        Long before = told.get(refused);
        boolean due = before == null || now - before > TELL_AGAIN_NANOS;
        if (due && (before != null || told.size() < TOLD)) {
            told.put(refused, now);
            listener.accept(refused);
        }
    }
}
