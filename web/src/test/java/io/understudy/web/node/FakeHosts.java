package io.understudy.web.node;

import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.pairing.PairPlan;
import io.understudy.core.view.ComparisonView;
import io.understudy.core.view.ComparisonView.Row;
import io.understudy.core.view.HostInventory;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.core.view.HostInventory.InstalledUnit;
import io.understudy.core.view.HostView;
import io.understudy.core.view.InvitationView;
import io.understudy.core.view.PairingView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Hosts;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.Pairing;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Hosts that can be invited and compared, and say what a test wants. */
public final class FakeHosts implements Hosts, Pairing {

    /** The line that is typed on hosts that join. */
    public static final String LINE = "understudy join 196G-00FJ-MX6X-9EDD-1RDP";

    /** The requests, in order. */
    public final List<String> asked = new CopyOnWriteArrayList<>();

    /** The hosts that have come. */
    public final List<String> come = new CopyOnWriteArrayList<>();

    /** Whether the other host's clock, PostgreSQL and units are not as they should be. */
    public volatile boolean unfit;

    private volatile boolean invited;

    /** Forgets everything. */
    public void reset() {
        asked.clear();
        come.clear();
        unfit = false;
        invited = false;
    }

    @Override
    public List<HostView> hosts() {
        return List.of(
                host("alpha", 0L),
                host("beta", 41_000L),
                new HostView("witness", null, null, null, null, null, null, null, null));
    }

    private static HostView host(String name, long ahead) {
        return new HostView(
                name,
                ahead,
                "Asia/Tokyo",
                "17.0.12+7",
                "Linux 6.1, amd64",
                4,
                8L << 30,
                90L << 30,
                null);
    }

    @Override
    public Optional<InvitationView> invitation() {
        return invited
                ? Optional.of(
                        new InvitationView(
                                LINE,
                                "2026-01-01T01:00:00Z",
                                3_000_000,
                                List.of(guest("beta", "secondary"), guest("witness", "witness")),
                                null))
                : Optional.empty();
    }

    private InvitationView.Guest guest(String name, String role) {
        String joined = come.contains(name) ? "2026-01-01T00:00:00Z" : null;
        return new InvitationView.Guest(name, role, "10.77.0.2", joined);
    }

    @Override
    public InvitationView invite(List<NodeName> names) throws RefusedException {
        if (names.contains(NodeName.of("nobody"))) {
            throw new RefusedException(ErrorCode.REFUSED, Phrase.plain("Nobody is no member."));
        }
        asked.add("invite " + names);
        invited = true;
        return invitation().orElseThrow();
    }

    @Override
    public void endInvitation() {
        asked.add("end");
        invited = false;
    }

    @Override
    public void stop(NodeName member, boolean handOver, String by) {
        asked.add("stop " + member + " " + handOver + " " + by);
    }

    @Override
    public List<HostInventory> inventory() {
        return List.of(inventory("alpha", true), inventory("beta", unfit));
    }

    @Override
    public boolean wasUsed(InstanceName name) {
        return name.value().equals("nms");
    }

    private static HostInventory inventory(String node, boolean running) {
        return new HostInventory(
                node,
                true,
                List.of(
                        new InstalledUnit("nginx.service", running),
                        new InstalledUnit("shop.service", false)),
                List.of(new InstalledServer("postgresql", "/var/lib/postgresql/15/main", 5433)));
    }

    @Override
    public ComparisonView compare(PairPlan plan) {
        List<Row> rows = new ArrayList<>();
        rows.add(new Row("understudy", "0.1.0", "0.1.0", "FITS", null, null));
        if (unfit) {
            String mend = "apt install postgresql-18";
            rows.add(new Row("clock", "0", "41000", "WARN", plan.backup(), "chronyc makestep"));
            rows.add(new Row("postgresql", "18.6", "16.4", "BLOCKS", plan.backup(), mend));
        }
        rows.add(new Row("disk", "412000000000", "890000000000", "FITS", null, null));
        return new ComparisonView(plan.home(), plan.backup(), rows, unfit);
    }

    @Override
    public PairingView pair(
            PairPlan plan, boolean dryRun, Optional<String> expectedVersion, String by)
            throws InvalidConfigurationException {
        if (plan.address().equals("10.77.0.300/24")) {
            throw new InvalidConfigurationException(
                    List.of(
                            new Problem(
                                    "address",
                                    Phrase.plain("is '10.77.0.300/24'"),
                                    Phrase.plain("write ADDRESS/PREFIX"))));
        }
        if (!dryRun) {
            asked.add("pair " + plan + " " + expectedVersion.orElse("-") + " " + by);
        }
        return new PairingView(
                dryRun ? "2.1" : "2.2",
                !dryRun,
                "group: campus\nnodes:\n- alpha\n- beta\n",
                List.of("~ campus.nodes: [alpha] -> [alpha, beta]"));
    }
}
