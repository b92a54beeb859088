package io.understudy.node.face;

import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.ClearedAlarm;
import java.time.Instant;
import java.util.List;

/** What operators may do with the alarms of {@link Status#view}. Needs no quorum. */
public interface Alarms {

    /**
     * Acknowledges or silences an open alarm, or makes it active again. Returns once the nodes that
     * are online know, or after two seconds; the others learn of it when they answer again.
     *
     * @param until the end of a silence, else null
     */
    void setState(AlarmView alarm, AlarmState state, Instant until, String by, String comment);

    /** Returns the last 100 alarms that this node saw end since its start, newest first. */
    List<ClearedAlarm> cleared();
}
