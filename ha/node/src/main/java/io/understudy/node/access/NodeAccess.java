package io.understudy.node.access;

import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.capacity.ConnectionBudget;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.EventView;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.service.CronGate;
import io.understudy.node.task.TaskScheduler;
import io.understudy.storage.mirror.MirrorReplica;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * The running node for features beside recovery. Every method may be called from any thread and
 * returns at once.
 */
public interface NodeAccess {

    /** Returns this node's file. */
    NodeConfiguration node();

    /** Returns the data directory. */
    Path data();

    /** Returns what this node runs. */
    String version();

    /** Returns 64 hexadecimal digits made from the nodes' secret, the same on all nodes. */
    String derive(String purpose);

    /**
     * Like {@link #derive}, from the secret of all members. A witness knows that one, and a restore
     * or a rotation renews it.
     */
    String deriveOfMembers(String purpose);

    /** Returns the groups in force. */
    List<GroupConfiguration> groups();

    /** Returns the configuration in force: its text and which version that is. */
    ConfigurationView configuration();

    /** Returns the replicated document that holds accounts and API tokens. */
    ReplicatedConfiguration accounts();

    /** Returns the document that holds the schedule and results of cluster backups. */
    ReplicatedConfiguration backupState();

    /** Returns the document that holds the authority of the nodes' HTTPS certificates. */
    ReplicatedConfiguration consoleAuthority();

    /** Returns the document that says who outside the cluster is told what is the matter. */
    ReplicatedConfiguration notices();

    /** Returns the document with the settings and keys of the built-in services. */
    ReplicatedConfiguration services();

    /** Returns the state of a service on this node; empty if it is neither configured nor runs. */
    Optional<ServiceFacts> serviceFacts(InstanceName instance, String service);

    /** Restarts this node's process of a service on both nodes; completes when the old one ends. */
    CompletionStage<Void> restartService(InstanceName instance, String service);

    /** Returns the whole state as this node sees it. */
    ClusterView view();

    /** Returns the recent peak of a database's connections; empty if none were recorded. */
    Optional<ConnectionBudget.Peak> connectionPeak(InstanceName instance, String database);

    /** Returns where health checks are registered. */
    AlarmChecks checks();

    /** Returns what asks the nodes about their hosts. */
    HostCheckRunner hostChecks();

    /** Returns where scheduled tasks are registered. */
    TaskScheduler tasks();

    /** Returns the other nodes, witnesses left out, and whether each is heard. */
    Map<NodeName, Boolean> others();

    /** Checks at once whether a suspected peer is alive. This alone never ends a lease. */
    void checkPeer(NodeName peer);

    /** Returns events with numbers above {@code after}, oldest first. */
    List<EventView> events(long after, int limit);

    /** Returns the number of the newest event that this node has; 0: none. */
    long lastEvent();

    /** Has {@code listener} called whenever this node has further events; it must not block. */
    void whenHappened(Runnable listener);

    /** Has {@code listener} called whenever the configuration in force has changed. */
    void whenConfigured(Runnable listener);

    /** Returns whether this node serves the instance, by its own lease. */
    boolean serves(InstanceName instance);

    /** Returns who serves the instance as far as this node knows. */
    Optional<NodeName> active(InstanceName instance);

    /** Returns what is on record of this node's own tenures. */
    ServedRecord served();

    /** Registers what makes the last copy of a planned move. */
    void useForMoves(LastCopy lastCopy);

    /** Registers what reads the cold-standby databases after a lost split. */
    void useForSplits(ColdData coldData);

    /** Registers what compares the nodes' data at the end of a rehearsal. */
    void useForRehearsals(StandbyComparison comparison);

    /** Returns the newest epoch of the instance that this node knows; 0: none. */
    long epoch(InstanceName instance);

    /** Returns what backs up a replicated database; empty if this node has none of that name. */
    Optional<BaseBackups> baseBackups(InstanceName instance, String database);

    /** Returns this node's copy of an instance's mirror, if it has one. */
    default Optional<MirrorReplica> mirror(InstanceName instance) {
        return Optional.empty();
    }

    /** Returns the stores of an instance for the content check; empty if it has no place here. */
    Optional<StandbyContents> contents(InstanceName instance);

    /**
     * Stops an instance on this node without a takeover, runs some work, and starts it again.
     *
     * @return completes after the work, and fails with it
     */
    CompletionStage<Void> restart(InstanceName instance, Callable<Void> whileStopped);

    /** Returns the addresses by which a member is reached, the best first; never empty. */
    List<String> addresses(NodeName member);

    /** Returns whether an operator has removed a member: it is told nothing any more. */
    boolean isRemoved(NodeName member);

    /** Returns where calls of other members are answered. */
    PeerServer server();

    /** Returns by what other members are called. */
    PeerClient client();

    /**
     * Writes an event.
     *
     * @param severity INFO, WARNING or ALARM
     * @param code with a text {@code event.CODE}
     */
    void tell(
            Optional<InstanceName> instance, String severity, String code, Map<String, ?> details);

    /**
     * Records a backup verification for the availability report.
     *
     * @param instance empty for a cluster backup
     * @param problem empty if it passed
     */
    void backupVerified(Optional<InstanceName> instance, String backup, Optional<Phrase> problem);

    /** Returns the wall clock, for people. */
    Clock wall();

    /** Returns the monotonic clock, in nanoseconds. */
    LongSupplier nanos();

    /**
     * Returns the file that has the content of a cron job, which is moved aside while it is
     * protected.
     */
    default Path cronJobContent(String job) {
        return CronGate.content(job);
    }
}
