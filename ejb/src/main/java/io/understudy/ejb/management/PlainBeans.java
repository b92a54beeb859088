package io.understudy.ejb.management;

import io.understudy.node.task.ClusterJobs;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.time.Clock;

/** Makes plain Java objects injectable. */
@Dependent
public class PlainBeans {

    @Produces
    Clock clock() {
        return Clock.systemUTC();
    }

    @Produces
    @ApplicationScoped
    ClusterJobs jobs() {
        return new ClusterJobs();
    }
}
