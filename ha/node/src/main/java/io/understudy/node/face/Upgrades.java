package io.understudy.node.face;

import io.understudy.core.procedure.Upgrade;
import io.understudy.core.procedure.UpgradePlan;
import java.time.Duration;

/** Rolling upgrades to the package that is installed on all members. Calls take up to a minute. */
public interface Upgrades {

    /** Checks the members and returns the steps. Changes nothing. */
    UpgradePlan plan(boolean failback);

    /**
     * Starts an upgrade, which the nodes then run by themselves.
     *
     * @param archive the cluster backup that was made for it; null if there is none
     * @throws RefusedException if the plan has an obstacle
     */
    Upgrade start(Duration soak, boolean failback, String archive, String by)
            throws RefusedException;

    /** Returns the running or the last upgrade. */
    Upgrade status() throws RefusedException;

    /** Starts no further move or restart. */
    Upgrade pause(String by) throws RefusedException;

    Upgrade resume() throws RefusedException;

    /** Returns all members to their previous builds, also after the upgrade is done. */
    Upgrade rollBack(String by) throws RefusedException;
}
