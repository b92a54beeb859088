package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertSettings.AgentSettings;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.view.ClusterView;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;

/**
 * Starts and stops the SNMP agent to match the settings. Called on one thread, except for {@link
 * #problem}.
 */
final class SnmpAgentSupervisor implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(SnmpAgentSupervisor.class.getName());
    private static final long AGAIN_NANOS = Duration.ofMinutes(1).toNanos();

    /** How long values are cached; a walk sends hundreds of requests. */
    private static final long GOOD_FOR_NANOS = Duration.ofSeconds(1).toNanos();

    private final SnmpEngine engine;
    private final String address;
    private final Supplier<ClusterView> view;
    private final LongSupplier nanos;
    private Optional<AgentSettings> settings = Optional.empty();
    private Optional<SnmpAgent> agent = Optional.empty();
    private long tried;
    private Phrase logged;
    private volatile Phrase problem;
    private NavigableMap<OID, Variable> objects;
    private long madeAt;

    SnmpAgentSupervisor(
            SnmpEngine engine, String address, Supplier<ClusterView> view, LongSupplier nanos) {
        this.engine = engine;
        this.address = address;
        this.view = view;
        this.nanos = nanos;
    }

    /** Returns why the agent failed to start; empty if it runs or is disabled. Thread-safe. */
    Optional<Phrase> problem() {
        return Optional.ofNullable(problem);
    }

    /** Applies changed settings, and retries a failed start once a minute. */
    void look(Optional<AgentSettings> wanted) {
        boolean again = problem != null && nanos.getAsLong() - tried > AGAIN_NANOS;
        if (wanted.equals(settings) && !again) {
            return;
        }
        close();
        settings = wanted;
        tried = nanos.getAsLong();
        problem = null;
        wanted.ifPresent(this::open);
    }

    private void open(AgentSettings wanted) {
        try {
            agent = Optional.of(new SnmpAgent(engine, wanted, address, this::objects));
            logged = null;
        } catch (IOException e) {
            Phrase why = Trouble.describe(e);
            problem = why;
            if (why.equals(logged)) {
                return;
            }
            logged = why;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The SNMP agent cannot listen at {0}, UDP port {1}: {2}. It is tried"
                            + " again each minute.",
                    address,
                    Integer.toString(wanted.port()),
                    why);
        }
    }

    private synchronized NavigableMap<OID, Variable> objects() {
        long now = nanos.getAsLong();
        if (objects == null || now - madeAt > GOOD_FOR_NANOS) {
            objects = ManagedObjects.of(view.get(), engine.upTime());
            madeAt = now;
        }
        return objects;
    }

    @Override
    public void close() {
        agent.ifPresent(SnmpAgent::close);
        agent = Optional.empty();
    }
}
