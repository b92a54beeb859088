package io.understudy.backup.api;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.PreflightView;
import io.understudy.node.face.RefusedException;
import java.util.List;

/**
 * The cold copies as operators see them. Every method may be called from any thread; none waits for
 * the other node longer than a second, except {@link #preflight}.
 */
public interface CopyControl {

    /**
     * Returns how the copies of an instance are; the other node is asked.
     *
     * @throws RefusedException if there is no such instance, or it has no cold databases
     */
    CopiesView copies(InstanceName instance) throws RefusedException;

    /**
     * Begins a run and returns at once.
     *
     * @throws RefusedException if it is not possible here and now; nothing was done
     */
    CopyRunView begin(CopyRequest request) throws RefusedException;

    /**
     * Returns a run that this node remembers.
     *
     * @throws RefusedException if it does not
     */
    CopyRunView run(InstanceName instance, String id) throws RefusedException;

    /**
     * Stops a run; what is live stays as it is.
     *
     * @throws RefusedException if there is none such, or it has ended
     */
    CopyRunView stop(InstanceName instance, String id, String by) throws RefusedException;

    /** Returns the sets that this node keeps of an instance, newest first. */
    List<CopySetView> sets(InstanceName instance) throws RefusedException;

    /**
     * Returns what both nodes keep and remember of an instance's copies; the other one is asked.
     *
     * @throws RefusedException if there is no such instance, or it has no cold databases
     */
    CopyHistoryView history(InstanceName instance) throws RefusedException;

    /**
     * Returns the newest comparison of the two nodes.
     *
     * @param anew whether to look now; takes up to a minute
     */
    PreflightView preflight(InstanceName instance, boolean anew) throws RefusedException;
}
