package io.understudy.node;

import io.understudy.cluster.member.Peering;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.ServedRecord;
import io.understudy.node.configuration.ConfigurationHistory;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.Node;
import io.understudy.node.face.Witnesses;
import io.understudy.node.history.Happenings;
import io.understudy.node.operate.Departures;
import io.understudy.node.operate.Emergencies;
import io.understudy.node.operate.GroupChanges;
import io.understudy.node.operate.PeerOffOrders;
import io.understudy.node.operate.ServiceForwarder;
import io.understudy.node.operate.ServiceRequests;
import io.understudy.node.pairing.HostDesk;
import io.understudy.node.pairing.Invitations;
import io.understudy.node.pairing.PairDesk;
import io.understudy.node.pairing.ServingLook;
import io.understudy.node.protect.ApplicationService;
import io.understudy.node.protect.ProtectContext;
import io.understudy.node.service.ServiceLogs;
import io.understudy.node.status.ClusterViews;
import io.understudy.node.task.ClusterTasks;

/** Builds the two interfaces of a node from its subsystems. */
record NodeApiFactory(
        NodeContext context,
        NodeExecutors executors,
        ClusterSubsystem cluster,
        HistorySubsystem history,
        HostSubsystem host,
        RecoverySubsystem recovery,
        StatusSubsystem status,
        SplitSubsystem splits,
        ProcedureSubsystem procedures) {

    /** Creates the operators' interface and registers its peer handlers. Call it once. */
    Node createOperatorApi(Witnesses witnesses) {
        NodeConfiguration node = context.node();
        Peering peering = cluster.peering();
        Configurations configurations = cluster.configurations();
        ClusterViews views = status.views();
        Happenings events = history.events();
        ConfigurationHistory versions =
                ConfigurationHistory.serve(configurations, cluster.server(), cluster.client());
        GroupChanges groups = new GroupChanges(node, configurations, versions, views, events);
        ServiceLogs logs =
                new ServiceLogs(node.name(), context.data(), cluster.server(), cluster.client());
        ServiceRequests services =
                new ServiceRequests(
                        node,
                        logs,
                        host.images(),
                        new ServiceForwarder(cluster.client()),
                        views,
                        recovery.recoveries(),
                        events,
                        groups);
        ServiceForwarder.listen(cluster.server(), services::executeHere);
        PairDesk pairing = pairing();
        return new Node(
                views,
                status.alarms().exchange(),
                status.infos(),
                status.metrics()::samples,
                status.explanations(),
                events,
                history.moves(),
                history.availability(),
                groups,
                new Departures(
                        peering::node, configurations, views, groups, peering.removals(), events),
                witnesses,
                recovery.requests(),
                services,
                recovery.maintenance(),
                new Emergencies(
                        node,
                        peering,
                        events,
                        new PeerOffOrders(
                                node.name(),
                                cluster.casting(),
                                views.casting(),
                                recovery.requests(),
                                events,
                                executors.timer())),
                hosts(),
                pairing,
                splits.service(),
                host.publishing(),
                procedures.upgrades(),
                procedures.rehearsals(),
                new ClusterTasks(
                        procedures.tasks(),
                        cluster.server(),
                        cluster.client(),
                        () -> AlarmSubsystem.onlinePeers(cluster)),
                new ApplicationService(
                        new ProtectContext(
                                node,
                                context.data(),
                                host.instances().children(),
                                peering,
                                configurations,
                                groups,
                                pairing,
                                cluster.hostChecks(),
                                host.instances().surveys(),
                                views,
                                recovery.recoveries(),
                                events,
                                context.wall(),
                                context.nanos()),
                        cluster.server(),
                        context.checks()));
    }

    /** Creates the interface for cold standby, access control and alerts. */
    NodeAccess createModuleApi(ServedRecord served) {
        return new SharedNode(
                context.data(),
                cluster.secret(),
                cluster.peering(),
                served,
                splits.data(),
                cluster.configurations(),
                history.events(),
                history.availability(),
                recovery.recoveries(),
                status.views(),
                context.checks(),
                cluster.hostChecks(),
                procedures.tasks(),
                context.wall(),
                context.nanos(),
                procedures.rehearsals()::compareBy);
    }

    private HostDesk hosts() {
        Invitations invitations =
                new Invitations(
                        context.node(), context.secretFile(), context.wall(), context.nanos());
        context.resources().add(invitations);
        return new HostDesk(
                context.node(),
                context.data(),
                status.views(),
                invitations,
                recovery.recoveries()::stopIfSafe,
                cluster.server(),
                cluster.client(),
                context.wall());
    }

    private PairDesk pairing() {
        return new PairDesk(
                context.node(),
                new ServingLook(context.node(), context.data()),
                cluster.configurations(),
                cluster.peering().ledger(),
                status.views(),
                history.events(),
                cluster.hostChecks(),
                cluster.client(),
                context.wall());
    }
}
