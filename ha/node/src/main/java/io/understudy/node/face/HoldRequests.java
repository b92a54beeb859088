package io.understudy.node.face;

import io.understudy.core.hold.Hold;
import io.understudy.core.instance.InstanceName;

/** Maintenance of an instance. */
public interface HoldRequests {

    /**
     * Holds an instance for maintenance: until it ends nothing is moved, started, mended or copied
     * by itself, and operators' moves are refused. Both nodes know, across restarts. Waits for a
     * majority, at most 5 s.
     *
     * @return the hold
     * @throws RefusedException with {@link ErrorCode#HELD} if somebody holds it already; if it
     *     makes no sense (nothing was done); or with {@link ErrorCode#OUTCOME_UNKNOWN}: then look
     */
    Hold hold(HoldOrder command) throws RefusedException;

    /**
     * Ends a hold. Waits for a majority, at most 5 s.
     *
     * @param by who asked
     * @return the hold that ended
     * @throws RefusedException with {@link ErrorCode#ALREADY_THERE} if it is not held
     */
    Hold release(InstanceName instance, String by) throws RefusedException;
}
