package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.MoveView;
import java.util.List;

/** Moves that are over, with what each part of them took. */
public interface PastMoves {

    /**
     * Returns the newest failovers, switchovers and fallbacks of an instance with what each part of
     * them took, the newest first; never blocks. Bounded; the event log has older ones.
     */
    List<MoveView> moves(InstanceName instance);
}
