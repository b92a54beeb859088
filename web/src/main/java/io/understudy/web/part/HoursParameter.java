package io.understudy.web.part;

import io.understudy.node.face.RefusedException;
import io.understudy.web.problem.Malformed;
import java.time.Duration;

/** The query parameter {@code hours} of the charts. */
public final class HoursParameter {

    public static final String DESCRIPTION = "The period up to now, 1 to 168; default: 1";

    private static final int MAX_HOURS = 7 * 24;

    private HoursParameter() {}

    public static Duration parse(String hours) throws RefusedException {
        return Duration.ofHours(Malformed.number("hours", hours, 1, MAX_HOURS, 1));
    }
}
