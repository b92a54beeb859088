package io.understudy.aaa.server;

import io.understudy.aaa.packet.Packet;
import io.understudy.part.health.Health;
import io.understudy.part.health.ProbeTargets;
import io.understudy.part.told.ToldState;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Checks that both RADIUS ports answer, at the virtual addresses while this node is active. */
final class RadiusHealth {

    /** After this long, a port counts as hung although another one serves. */
    private static final Duration SERVING_LIMIT = Duration.ofSeconds(30);

    private final RadiusSettings settings;
    private final Supplier<Set<InetAddress>> listening;
    private final Optional<ToldState> told;
    private final StatusProbe logins;
    private final StatusProbe accounting;
    private final LongSupplier nanos;
    private long answeredAt;

    RadiusHealth(
            RadiusSettings settings,
            Supplier<Set<InetAddress>> listening,
            SecureRandom random,
            LongSupplier nanos) {
        this.nanos = nanos;
        this.answeredAt = nanos.getAsLong();
        this.settings = settings;
        this.listening = listening;
        this.told = settings.stateFile().map(ToldState::new);
        this.logins = new StatusProbe(settings.loginPort(), Packet.ACCESS_ACCEPT, random);
        this.accounting =
                new StatusProbe(settings.accountingPort(), Packet.ACCOUNTING_RESPONSE, random);
    }

    StatusProbe logins() {
        return logins;
    }

    StatusProbe accounting() {
        return accounting;
    }

    /**
     * Returns the problem of the first port that does not answer. While devices are being served,
     * it is only a warning at first: on a busy host, a restart would add to the load.
     */
    synchronized Optional<Health> checkPorts() {
        long before = logins.datagrams() + accounting.datagrams();
        Optional<Health> problem =
                logins.check(this::targets).or(() -> accounting.check(this::targets));
        boolean serves = logins.datagrams() + accounting.datagrams() != before;
        long now = nanos.getAsLong();
        if (problem.isEmpty()) {
            answeredAt = now;
        }
        return serves && now - answeredAt < SERVING_LIMIT.toNanos()
                ? problem.map(
                        late -> new Health(Health.Status.DEGRADED, late.problem(), late.values()))
                : problem;
    }

    private List<InetAddress> targets() {
        List<String> virtual = new ArrayList<>();
        if (told.isPresent() && told.get().isActive(settings.node())) {
            virtual.addAll(told.get().addresses());
            settings.activeAddresses().forEach(address -> virtual.add(address.getHostAddress()));
        }
        return ProbeTargets.of(listening.get(), virtual);
    }
}
