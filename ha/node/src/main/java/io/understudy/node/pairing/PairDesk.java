package io.understudy.node.pairing;

import io.understudy.cluster.member.HostWords;
import io.understudy.cluster.member.HostWords.Word;
import io.understudy.cluster.neighbour.Neighbours;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.node.NodeName;
import io.understudy.core.pairing.HostComparison;
import io.understudy.core.pairing.HostComparison.Side;
import io.understudy.core.pairing.HostComparison.Sought;
import io.understudy.core.pairing.PairPlan;
import io.understudy.core.pairing.ServingTraits;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ComparisonView;
import io.understudy.core.view.HostInventory;
import io.understudy.core.view.PairingView;
import io.understudy.host.address.NeighbourProbe;
import io.understudy.node.address.HostInterfaces;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.Pairing;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Status;
import io.understudy.node.history.Happenings;
import io.understudy.node.hostcheck.HostAnswers;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.storage.registry.InstalledServers;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the hosts of two nodes, and makes them a pair. */
public final class PairDesk implements Pairing {

    private static final HostCheck<Needs, ServingTraits> TRAITS =
            new HostCheck<>("pairing", Needs.class, ServingTraits.class);
    private static final HostCheck<Void, HostInventory> INVENTORY =
            new HostCheck<>("inventory", Void.class, HostInventory.class);
    private static final Duration LIMIT = Duration.ofSeconds(18);

    private final NodeConfiguration node;
    private final ServingLook host;
    private final Configurations configurations;
    private final Ledger ledger;
    private final Status status;
    private final Happenings happenings;
    private final PeerClient client;
    private final Clock wall;
    private final HostCheckRunner hosts;

    /** On the wire: ports that will be needed. */
    record Needs(List<Integer> ports) {}

    /** Answers other nodes from now on. */
    public PairDesk(
            NodeConfiguration node,
            ServingLook host,
            Configurations configurations,
            Ledger ledger,
            Status status,
            Happenings happenings,
            HostCheckRunner hosts,
            PeerClient client,
            Clock wall) {
        this.node = node;
        this.host = host;
        this.configurations = configurations;
        this.ledger = ledger;
        this.status = status;
        this.happenings = happenings;
        this.client = client;
        this.wall = wall;
        this.hosts = hosts;
        hosts.register(TRAITS, needs -> host.traits(needs.ports()));
        hosts.register(
                INVENTORY,
                nothing ->
                        new HostInventory(
                                node.name().value(),
                                true,
                                InstalledUnits.list(),
                                InstalledServers.below(Path.of("/var/lib"))));
    }

    @Override
    public List<HostInventory> inventory() {
        List<ClusterView.Member> nodes =
                status.view().members().stream()
                        .filter(member -> !member.role().equals("WITNESS") && !member.removed())
                        .toList();
        HostAnswers<HostInventory> answers =
                hosts.ask(
                        INVENTORY,
                        nodes.stream()
                                .filter(PairDesk::isOnline)
                                .map(one -> NodeName.of(one.name()))
                                .toList(),
                        null);
        return nodes.stream()
                .map(
                        one ->
                                answers.of(NodeName.of(one.name()))
                                        .orElseGet(() -> HostInventory.unknown(one.name())))
                .toList();
    }

    @Override
    public boolean wasUsed(InstanceName name) throws RefusedException {
        return MajorityWait.confirmed(ledger.read(name), LIMIT).isPresent();
    }

    private static boolean isOnline(ClusterView.Member member) {
        return List.of("SELF", "HEARD").contains(member.contact());
    }

    @Override
    public ComparisonView compare(PairPlan plan)
            throws InvalidConfigurationException, RefusedException {
        ClusterView view = status.view();
        ClusterView.Member home = member(view, "home", plan.home());
        ClusterView.Member backup = member(view, "backup", plan.backup());
        if (home.equals(backup)) {
            throw invalid("backup", Phrase.of("is-home-too"), Phrase.of("choose-other-node"));
        }
        Optional<InstanceConfiguration> instance = instance(plan);
        List<Integer> ports = ports(plan, instance);
        HostAnswers<ServingTraits> answers =
                hosts.ask(
                        TRAITS,
                        List.of(NodeName.of(home.name()), NodeName.of(backup.name())),
                        new Needs(ports));
        return HostComparison.of(
                side(home, answers), side(backup, answers), ports, address(plan, home, backup));
    }

    /** Returns whether a host outside the cluster has a planned address, as a node sees it. */
    public boolean isInUse(String address, NodeName asked) {
        return ConfiguredAddress.parse(address).flatMap(wanted -> rival(asked, wanted)).isPresent();
    }

    private static ClusterView.Member member(ClusterView view, String field, String name)
            throws InvalidConfigurationException {
        Optional<ClusterView.Member> found =
                view.members().stream().filter(m -> m.name().equals(name)).findFirst();
        if (found.isEmpty() || found.get().role().equals("WITNESS")) {
            throw invalid(field, Phrase.of("no-cluster-node", name), Phrase.of("choose-a-node"));
        }
        if (!isOnline(found.get())) {
            throw invalid(field, Phrase.of("not-heard", name), Phrase.of("start-or-invite"));
        }
        return found.get();
    }

    private static InvalidConfigurationException invalid(
            String field, Phrase problem, Phrase mend) {
        return new InvalidConfigurationException(List.of(new Problem(field, problem, mend)));
    }

    private Optional<GroupConfiguration> present(PairPlan plan) {
        return configurations.groups().stream()
                .filter(g -> g.name().equals(plan.group()))
                .findFirst();
    }

    private Optional<InstanceConfiguration> instance(PairPlan plan) {
        return present(plan).stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> i.name().value().equals(plan.instance()))
                .findFirst();
    }

    private List<Integer> ports(PairPlan plan, Optional<InstanceConfiguration> instance) {
        List<Integer> ports = new ArrayList<>(plan.newPorts(taken()));
        instance.ifPresent(
                i -> {
                    i.databases().stream().map(DatabaseConfiguration::port).forEach(ports::add);
                    ports.addAll(i.ports());
                });
        return ports.stream().distinct().sorted().toList();
    }

    private Set<Integer> taken() {
        return configurations.groups().stream()
                .flatMap(g -> g.instances().stream())
                .flatMap(i -> i.databases().stream())
                .map(DatabaseConfiguration::port)
                .collect(Collectors.toSet());
    }

    private Side side(ClusterView.Member member, HostAnswers<ServingTraits> answers)
            throws RefusedException {
        NodeName name = NodeName.of(member.name());
        ServingTraits serving =
                answers.of(name).orElseThrow(() -> silent(name, answers.silent().get(name)));
        Word word =
                name.equals(node.name())
                        ? new Word(HostWords.own(host.data(), wall), 0)
                        : PeerClient.answered(name, HostWords.ask(client, name, wall, LIMIT), LIMIT)
                                .orElseThrow(
                                        () ->
                                                silent(
                                                        name,
                                                        Phrase.of(
                                                                "host-check.late",
                                                                LIMIT.toSeconds())));
        return new Side(
                member.name(),
                String.valueOf(member.version()),
                word.traits(),
                word.aheadMillis(),
                serving);
    }

    private static RefusedException silent(NodeName name, Phrase why) {
        return new RefusedException(
                ErrorCode.PEER_NOT_READY,
                Phrase.of("does-not-say-how", name, why.asClause()),
                Phrase.of("look-whether-runs-same"));
    }

    private Optional<Sought> address(
            PairPlan plan, ClusterView.Member home, ClusterView.Member backup) {
        if (plan.address() == null) {
            return Optional.empty();
        }
        NodeName other =
                Stream.of(backup, home)
                        .map(m -> NodeName.of(m.name()))
                        .filter(n -> !n.equals(node.name()))
                        .findFirst()
                        .orElseThrow();
        return ConfiguredAddress.parse(plan.address())
                .map(wanted -> new Sought(wanted.address().toString(), rival(other, wanted)));
    }

    /** An address that is in force is this cluster's own, wherever it is. */
    private Optional<String> rival(NodeName asked, ConfiguredAddress address) {
        if (configurations.groups().stream()
                .flatMap(g -> g.instances().stream())
                .flatMap(i -> i.virtualAddresses().stream())
                .anyMatch(own -> own.address().equals(address.address()))) {
            return Optional.empty();
        }
        return Neighbours.ask(client, asked, address.address())
                .toCompletableFuture()
                .join()
                .mac()
                .filter(mac -> stillAnswers(address, mac));
    }

    /** A neighbour table keeps an address long after its host has given it up. */
    private boolean stillAnswers(ConfiguredAddress address, String mac) {
        if (HostInterfaces.hasMac(mac)) {
            return HostInterfaces.ownAddresses().contains(address.address());
        }
        Optional<VirtualAddress> placed = HostInterfaces.place(node.name(), address);
        if (placed.isEmpty()) {
            return true;
        }
        try (NeighbourProbe probe =
                NeighbourProbe.open(placed.get().device(), address.address().isV6())) {
            probe.probe(address.address());
            return probe.answer(List.of(address.address()), any -> true, Duration.ofSeconds(1))
                    .isPresent();
        } catch (IOException cannotAsk) {
            return true;
        }
    }

    @Override
    public PairingView pair(
            PairPlan plan, boolean dryRun, Optional<String> expectedVersion, String by)
            throws InvalidConfigurationException, RefusedException {
        Optional<GroupConfiguration> present = present(plan);
        if (present.isPresent() && !present.get().alone()) {
            throw new RefusedException(
                    ErrorCode.ALREADY_THERE,
                    Phrase.of("group-pair-already", plan.group()),
                    Phrase.of("choose-group-that-stands"));
        }
        try {
            PairingView view =
                    configurations.pair(plan.tree(present, taken()), expectedVersion, dryRun, by);
            if (view.applied()) {
                happenings.configured(view.version(), by);
                happenings.paired(plan.group(), NodeName.of(plan.backup()), by);
            }
            return view;
        } catch (InvalidConfigurationException e) {
            throw new InvalidConfigurationException(
                    e.problems().stream().map(PairPlan::beside).toList());
        }
    }
}
