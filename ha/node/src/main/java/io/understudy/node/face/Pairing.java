package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.pairing.PairPlan;
import io.understudy.core.view.ComparisonView;
import io.understudy.core.view.HostInventory;
import io.understudy.core.view.PairingView;
import java.util.List;
import java.util.Optional;

/** Two nodes become a pair as a person chooses. */
public interface Pairing {

    /** Returns what is installed on the host of each node; waits 18 s at most for each. */
    List<HostInventory> inventory();

    /**
     * Returns whether an instance of this name has ever run. The ledger outlives a removed
     * instance, so a new one of that name starts where the old one ended, whatever its home.
     *
     * @throws RefusedException if no quorum answers
     */
    boolean wasUsed(InstanceName name) throws RefusedException;

    /**
     * Compares both hosts by their own words; waits for them, 20 s at most.
     *
     * @throws InvalidConfigurationException if the plan does not name two nodes; its fields are
     *     those of the plan
     * @throws RefusedException if one of them does not answer
     */
    ComparisonView compare(PairPlan plan) throws InvalidConfigurationException, RefusedException;

    /**
     * Makes the pair: a group that stands alone gets its other node, or a new group is made. Waits
     * for a majority, at most 10 s.
     *
     * @param dryRun true: only tells what would change
     * @param expectedVersion the version that the caller saw; empty: whatever is in force
     * @param by who asked, for the event log
     * @throws InvalidConfigurationException if the plan breaks a rule; its fields are those of the
     *     plan, as far as they come from there
     * @throws RefusedException as {@link Groups#apply}
     */
    PairingView pair(PairPlan plan, boolean dryRun, Optional<String> expectedVersion, String by)
            throws InvalidConfigurationException, RefusedException;
}
