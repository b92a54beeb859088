package io.understudy.core.alarm;

import io.understudy.core.metric.Metric;
import io.understudy.core.metric.Sample;
import io.understudy.core.view.AlarmView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The alarms as metrics. These need no token, so they leave out the alarms' objects and texts. */
public final class AlarmMetrics {

    private AlarmMetrics() {}

    /** Returns the number of alarms by severity, and by code. */
    public static List<Sample> of(List<AlarmView> alarms) {
        List<Sample> samples = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            long count =
                    alarms.stream()
                            .filter(a -> a.reported() && a.severity().equals(severity.name()))
                            .count();
            samples.add(Sample.of(Metric.ALARMS, (double) count, severity.name()));
        }
        alarms.stream()
                .collect(
                        Collectors.groupingBy(
                                a -> List.of(a.code(), a.severity(), a.state().name())))
                .forEach((tags, same) -> samples.add(new Sample(Metric.ALARM, tags, same.size())));
        return samples;
    }
}
