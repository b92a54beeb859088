package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.util.List;

/**
 * Protects installed applications, and maintains their data. Any node may be asked; the methods
 * block.
 */
public interface Applications {

    /** Returns the names of this host's profiles. */
    List<String> profiles() throws RefusedException;

    /** Examines both hosts, and changes nothing. */
    ProtectionPlan plan(ProtectRequest request) throws RefusedException;

    /** Plans again and applies the plan. The node undoes it if the application does not start. */
    ProtectionProgress protect(ProtectRequest request, String by) throws RefusedException;

    /** Removes an instance, and has its units and database run on where it was active. */
    ProtectionProgress unprotect(InstanceName instance, String by) throws RefusedException;

    /** Returns the progress on the node that one of those two has named. */
    ProtectionProgress progress(String instance, String node) throws RefusedException;

    FileRecovery recoverFiles(InstanceName instance) throws RefusedException;

    /**
     * Restarts the databases of the standby, or of a standalone node. Returns that node once they
     * have stopped.
     */
    NodeName restartStandby(InstanceName instance) throws RefusedException;
}
