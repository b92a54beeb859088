package io.understudy.node.face;

import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import java.time.Instant;

/** What operators may do with the alarms of {@link Status#view}. Needs no quorum. */
public interface Alarms {

    /**
     * Acknowledges or silences an open alarm, or makes it active again. Returns once the nodes that
     * are online know, or after two seconds; the others learn of it when they answer again.
     *
     * @param until the end of a silence, else null
     */
    void setState(AlarmView alarm, AlarmState state, Instant until, String by, String comment);
}
