package io.understudy.node.procedure;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.recovery.Recoveries;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.RehearsalTable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Has the active node commit a rehearsal's rows to an adopted server, to which only that node can
 * log in.
 */
public final class AdoptedWrites {

    private static final PeerEndpoint<Write, Reply> WRITE =
            PeerEndpoint.nodeCall("/rehearsal/write", Write.class, Reply.class);
    private static final Duration LIMIT = Duration.ofSeconds(3);

    enum Action {
        CREATE,
        INSERT,
        READ,
        DROP
    }

    /** On the wire. */
    record Write(String instance, String database, Action action, int number) {}

    /** On the wire: the stored numbers as a bit set in Base64, or an error. */
    record Reply(String numbers, String error) {}

    private final NodeName self;
    private final Recoveries recoveries;
    private final PeerClient client;
    private final Map<DatabaseReplica, RehearsalTable> tables = new ConcurrentHashMap<>();

    public AdoptedWrites(
            NodeName self, Recoveries recoveries, PeerServer server, PeerClient client) {
        this.self = self;
        this.recoveries = recoveries;
        this.client = client;
        server.handle(WRITE, request -> answer(request.body()));
    }

    private Reply answer(Write request) {
        Optional<DatabaseReplica> replica =
                recoveries.engine(InstanceName.of(request.instance()), request.database());
        try {
            RehearsalTable table =
                    tables.computeIfAbsent(
                            replica.orElseThrow(
                                    () -> new SQLException("the database is not on this node")),
                            DatabaseReplica::rehearsalTable);
            switch (request.action()) {
                case CREATE -> table.create();
                case INSERT -> table.insert(request.number());
                case READ -> {
                    return new Reply(
                            Base64.getEncoder().encodeToString(table.numbers().toByteArray()),
                            null);
                }
                case DROP -> {
                    tables.remove(replica.get());
                    table.drop();
                }
            }
            return new Reply("", null);
        } catch (SQLException e) {
            replica.ifPresent(tables::remove);
            return new Reply("", e.toString());
        }
    }

    ClientProbe probe(InstanceName instance, String database, Supplier<Optional<String>> active) {
        return new ClientProbe() {
            private final BitSet acknowledged = new BitSet();
            private boolean created;
            private int next;

            private String call(Action action, int number) throws SQLException {
                Write request = new Write(instance.value(), database, action, number);
                Reply reply =
                        active.get()
                                .map(NodeName::of)
                                .flatMap(
                                        node ->
                                                node.equals(self)
                                                        ? Optional.of(answer(request))
                                                        : client.tryAsk(
                                                                node, WRITE, request, LIMIT))
                                .orElse(new Reply("", "no active node answers"));
                if (reply.error() != null) {
                    throw new SQLException(reply.error());
                }
                return reply.numbers();
            }

            @Override
            public String kind() {
                return "WRITE";
            }

            @Override
            public boolean send() {
                int number = next++;
                try {
                    if (!created) {
                        call(Action.CREATE, 0);
                        created = true;
                    }
                    call(Action.INSERT, number);
                    acknowledged.set(number);
                    return true;
                } catch (SQLException unanswered) {
                    return false;
                }
            }

            @Override
            public OptionalLong missingWrites() throws SQLException {
                BitSet missing = (BitSet) acknowledged.clone();
                missing.andNot(BitSet.valueOf(Base64.getDecoder().decode(call(Action.READ, 0))));
                return OptionalLong.of(missing.cardinality());
            }

            @Override
            public void close() throws SQLException {
                if (created) {
                    call(Action.DROP, 0);
                }
            }
        };
    }
}
