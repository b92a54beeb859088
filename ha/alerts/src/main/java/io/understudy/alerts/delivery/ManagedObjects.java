package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertDestination.Urgency;
import io.understudy.alerts.rule.DueNotifications;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import io.understudy.core.view.MoveView;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.TimeTicks;
import org.snmp4j.smi.Variable;

/** Maps the cluster status to the objects of UNDERSTUDY-MIB, in OID order. */
final class ManagedObjects {

    /** An OID has at most 128 sub-identifiers. */
    private static final int LONGEST_INDEX = 112;

    private static final int YES = 1;
    private static final int NO = 2;

    /** This node's role for an instance. */
    private static final int ACTIVE = 1;

    private static final int STANDBY = 2;
    private static final int OTHER = 3;

    private final NavigableMap<OID, Variable> objects = new TreeMap<>();

    private ManagedObjects() {}

    /** Returns a snapshot of all objects. */
    static NavigableMap<OID, Variable> of(ClusterView view, TimeTicks upTime) {
        ManagedObjects all = new ManagedObjects();
        all.objects.put(
                SnmpConstants.sysDescr, text("Understudy " + view.version() + ", " + view.node()));
        all.objects.put(SnmpConstants.sysObjectID, MibOids.ROOT);
        all.objects.put(SnmpConstants.sysUpTime, upTime);
        all.objects.put(SnmpConstants.sysName, text(view.node()));
        all.node(1, text(view.cluster()));
        all.node(2, text(view.node()));
        all.node(3, text(view.version()));
        all.node(4, new Integer32(view.redundant() ? YES : NO));
        Optional<Headline> worst = Optional.ofNullable(view.headline());
        all.node(5, severity(worst));
        all.node(6, text(worst.map(h -> h.what().text()).orElse("")));
        view.groups().forEach(group -> group.instances().forEach(i -> all.add(view, group, i)));
        view.alarms().forEach(all::add);
        return all.objects;
    }

    private void add(AlarmView alarm) {
        List<Variable> row =
                List.of(
                        text(alarm.code()),
                        new Integer32(Urgency.valueOf(alarm.severity()).ordinal() + 1),
                        new Integer32(alarm.state().ordinal() + 1),
                        text(alarm.instance()),
                        text(alarm.node()),
                        text(alarm.object()),
                        text(alarm.since()),
                        text(alarm.what().text()),
                        text(alarm.why().text()),
                        text(alarm.effect().text()),
                        text(alarm.next().text()));
        OID id = new OctetString(alarm.id()).toSubIndex(true);
        for (int i = 0; i < row.size(); i++) {
            // The first column is the index.
            objects.put(new OID(MibOids.ALARM).append(i + 2).append(id), row.get(i));
        }
    }

    private void node(int number, Variable value) {
        objects.put(MibOids.scalar(MibOids.NODE, number), value);
    }

    private void add(ClusterView view, ClusterView.Group group, ClusterView.Instance instance) {
        Optional<ClusterView.NodeState> state =
                group.states().stream().filter(s -> s.node().equals(view.node())).findFirst();
        String peer = peer(view.node(), instance);
        String contact =
                view.members().stream()
                        .filter(m -> m.name().equals(peer))
                        .map(ClusterView.Member::contact)
                        .findFirst()
                        .orElse("");
        Optional<Headline> headline = Optional.ofNullable(instance.headline());
        Optional<MoveView> move = Optional.ofNullable(instance.lastMove());
        Map<Integer, Variable> row = new TreeMap<>();
        row.put(2, new Integer32(role(view.node(), instance)));
        row.put(3, text(state.map(ClusterView.NodeState::state).orElse("")));
        row.put(4, text(state.map(ClusterView.NodeState::pairState).orElse("")));
        row.put(5, text(instance.reason()));
        row.put(6, text(instance.active()));
        row.put(7, text(peer));
        row.put(8, text(contact));
        row.put(9, severity(headline));
        row.put(10, text(headline.map(Headline::situation).orElse("")));
        row.put(11, text(headline.map(h -> h.what().text()).orElse("")));
        row.put(12, text(headline.map(h -> h.next().text()).orElse("")));
        row.put(13, text(move.map(MoveView::time).orElse("")));
        row.put(14, text(move.map(MoveView::kind).orElse("")));
        row.put(15, text(move.map(MoveView::reason).orElse("")));
        OID name = new OctetString(ShortText.of(instance.name(), LONGEST_INDEX)).toSubIndex(true);
        row.forEach(
                (column, value) ->
                        objects.put(new OID(MibOids.INSTANCE).append(column).append(name), value));
    }

    /** Returns the other node of the pair, or the home node if this node is not in the pair. */
    private static String peer(String node, ClusterView.Instance instance) {
        String other = node.equals(instance.home()) ? instance.backup() : instance.home();
        return node.equals(other) ? "" : other;
    }

    private static int role(String node, ClusterView.Instance instance) {
        if (node.equals(instance.active())) {
            return ACTIVE;
        }
        return node.equals(instance.home()) || node.equals(instance.backup()) ? STANDBY : OTHER;
    }

    private static Integer32 severity(Optional<Headline> headline) {
        Gravity gravity = headline.map(h -> Gravity.valueOf(h.gravity())).orElse(Gravity.GOOD);
        return new Integer32(DueNotifications.urgency(gravity).ordinal() + 1);
    }

    private static OctetString text(String said) {
        return SnmpSender.text(said == null ? "" : said);
    }
}
