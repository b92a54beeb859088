package io.understudy.aaa.server;

import io.understudy.aaa.packet.Packet;
import io.understudy.part.health.Health;
import io.understudy.part.health.ProbeTargets;
import io.understudy.part.told.ToldState;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Checks that both RADIUS ports answer, at the virtual addresses while this node is active. */
final class RadiusHealth {

    private final RadiusSettings settings;
    private final Supplier<Set<InetAddress>> listening;
    private final Optional<ToldState> told;
    private final StatusProbe logins;
    private final StatusProbe accounting;

    RadiusHealth(
            RadiusSettings settings, Supplier<Set<InetAddress>> listening, SecureRandom random) {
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

    /** Returns the problem of the first port that does not answer. */
    Optional<Health> checkPorts() {
        return logins.check(this::targets).or(() -> accounting.check(this::targets));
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
