package io.understudy.node.address;

import io.understudy.core.address.Arrival;
import io.understudy.core.address.Confirmation;
import io.understudy.core.address.Rivalry;
import io.understudy.core.address.WireReport;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.node.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Describes the virtual addresses of this node that clients may not reach. Thread-safe. */
public final class AddressFaults {

    private final String node;
    private final Map<VirtualAddress, Fault> unreached = new ConcurrentHashMap<>();
    private final Map<VirtualAddress, Claimant> claimants = new ConcurrentHashMap<>();

    private record Claimant(Optional<ByHand> byHand, boolean member) {}

    public AddressFaults(NodeName node) {
        this.node = node.value();
    }

    /** Records the finding for which an {@link Arrival} has raised its alarm. */
    public void unreached(VirtualAddress address, Confirmation finding, Optional<ByHand> byHand) {
        String observer = finding.by().map(NodeName::value).orElse("-");
        String code =
                finding.verdict() == Confirmation.Verdict.ELSEWHERE
                        ? "ADDRESS_ELSEWHERE"
                        : "ADDRESS_UNHEARD";
        unreached.put(
                address,
                byHand.map(where -> onMember("ADDRESS_ELSEWHERE_MEMBER", where))
                        .orElse(
                                Fault.of(
                                        code,
                                        Severity.ALARM,
                                        node,
                                        address.address(),
                                        finding.mac().orElse("-"),
                                        observer)));
    }

    /** As {@link #unreached}, for a routed address. */
    public void notRouted(VirtualAddress address, Confirmation finding, int port) {
        String sender = finding.by().map(NodeName::value).orElse("-");
        unreached.put(
                address,
                Fault.of(
                        "ADDRESS_NOT_ROUTED",
                        Severity.ALARM,
                        node,
                        address.address(),
                        sender,
                        port));
    }

    /** Records which host claims an address, and whether that is a member. */
    public void claimed(VirtualAddress address, Optional<ByHand> byHand, boolean member) {
        claimants.put(address, new Claimant(byHand, member));
    }

    /** Returns the current faults of an address that is assigned to this node. */
    public List<Fault> of(
            VirtualAddress address, Arrival arrival, List<WireReport.Rival> rivals, long nanos) {
        return Stream.concat(
                        Stream.ofNullable(arrival.alarmed() ? unreached.get(address) : null),
                        rivals.stream()
                                .filter(
                                        rival ->
                                                rival.address().equals(address)
                                                        && Rivalry.isShown(rival, nanos))
                                .flatMap(rival -> duplicate(rival, arrival).stream()))
                .map(fault -> fault.onNode(node).about(address.address().toString()))
                .toList();
    }

    private Optional<Fault> duplicate(WireReport.Rival rival, Arrival arrival) {
        Claimant claimant = claimants.get(rival.address());
        if (claimant == null) {
            return Optional.empty();
        }
        if (claimant.byHand().isPresent()) {
            return Optional.of(onMember("ADDRESS_DUPLICATE_MEMBER", claimant.byHand().get()));
        }
        // In a failover, the failed node's kernel answers until the address expires there.
        boolean formerHolder = claimant.member() && rival.nanos() - arrival.since().nanos() < 0;
        return formerHolder
                ? Optional.empty()
                : Optional.of(
                        Fault.of(
                                "ADDRESS_DUPLICATE",
                                Severity.ALARM,
                                node,
                                rival.address().address(),
                                rival.mac()));
    }

    private Fault onMember(String code, ByHand where) {
        return Fault.of(code, Severity.ALARM, node, where.address(), where.member(), where.place());
    }
}
