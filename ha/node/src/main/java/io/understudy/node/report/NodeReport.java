package io.understudy.node.report;

import io.understudy.core.recovery.Phase;
import io.understudy.core.state.NodePhase;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.DirectoryView;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/**
 * What a node tells its peers about itself, as JSON through the peer protocol.
 *
 * @param role the member's role, as in its node file
 * @param instances by instance name
 * @param renewal rises every few seconds while the node checks its instances
 */
public record NodeReport(String role, Map<String, OfInstance> instances, long renewal) {

    /**
     * One instance on the node.
     *
     * @param able whether it could serve, by its own word
     * @param databasePrimary whether its copies take writes
     * @param databaseFailed whether its database is what failed
     * @param failed whether a start failed there and has not succeeded since
     * @param restarted whether the node started after the turn last changed
     * @param initializing whether it has not yet learned who holds the lease and whose turn it is
     * @param started wall time in ms when the node began with the instance
     * @param addresses those that are installed there
     * @param ports the guarded ones, or null
     * @param ledger the newest entry of the ledger that it knows, as {@link
     *     io.understudy.cluster.ledger.EntryText}; null for none
     * @param holder of the lease as it read it last; null for none
     * @param leaseEpoch of that lease
     * @param givingMillis how long ago it began to give the instance away; null: it did not
     * @param givingDecidedMillis how long ago it began to stop what serves; null: it did not
     * @param waiting changes of the configuration that what runs there does not have yet
     * @param trouble what failed there, in words that outlive the service's own; null: nothing did
     * @param stops what stops it from what, as {@link io.understudy.core.explain.NodeWord#stops}
     * @param frozen whether its processes are frozen
     * @param standbyFaults why its standby databases could not serve, by name
     */
    public record OfInstance(
            Phase phase,
            boolean able,
            boolean databasePrimary,
            boolean databaseFailed,
            boolean failed,
            boolean restarted,
            boolean initializing,
            long epoch,
            long started,
            List<ClusterView.Service> services,
            List<ClusterView.Database> databases,
            List<ClusterView.Address> addresses,
            ClusterView.Ports ports,
            String ledger,
            String holder,
            long leaseEpoch,
            Long givingMillis,
            Long givingDecidedMillis,
            List<ClusterView.Waiting> waiting,
            @EnglishInJson Phrase trouble,
            List<String> stops,
            List<DirectoryView> files,
            boolean frozen,
            Map<String, Phrase> standbyFaults,
            boolean overloaded,
            boolean cannotPublish) {

        /**
         * Returns what the node does with the instance, for the states that are derived from it.
         */
        public NodePhase nodePhase() {
            return switch (phase) {
                case STANDBY ->
                        initializing
                                ? NodePhase.INITIALIZING
                                : failed ? NodePhase.FAILED : NodePhase.STANDBY;
                case CLAIMING, ACTIVATING -> NodePhase.TAKING;
                case ACTIVE -> failed ? NodePhase.FAILED : NodePhase.ACTIVE;
                case DEACTIVATING, KILLING -> NodePhase.LEAVING;
                case STOPPED -> NodePhase.STOPPED;
            };
        }
    }
}
