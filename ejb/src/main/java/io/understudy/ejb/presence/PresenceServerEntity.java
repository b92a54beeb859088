package io.understudy.ejb.presence;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.ejb.management.InstantConverter;
import io.understudy.json.Json;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A node's presence server. Its daemon writes the report, and administrators the requests. */
@Entity
@Table(name = "understudy_presence_server")
public class PresenceServerEntity {

    private static final Duration REPORT_LIFETIME = Duration.ofSeconds(5);

    @Id private String node;

    @Column(updatable = false)
    @Convert(converter = InstantConverter.class)
    private Instant seen;

    @Column(updatable = false)
    private String report;

    private boolean drained;

    @Column(name = "upgrades_asked")
    private long upgradesRequested;

    @Column(name = "upgrades_done", updatable = false)
    private long upgradesDone;

    @Column(name = "upgrade_trouble")
    private String upgradeError;

    void drain(boolean wanted) {
        drained = wanted;
    }

    void requestUpgrade() {
        upgradesRequested = upgradesDone + 1;
        upgradeError = "";
    }

    /** An outdated report counts no sessions. {@code now} is the database's time. */
    PresenceServer toView(Instant now) {
        ServerReport last;
        try {
            last = Json.LENIENT.readValue(report, ServerReport.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The report of " + node + " cannot be read", e);
        }
        boolean silent = seen.isBefore(now.minus(REPORT_LIFETIME));
        if (silent) {
            last =
                    new ServerReport(
                            last.state(), last.version(), "", false, List.of(), SessionCount.NONE);
        }
        return new PresenceServer(
                node,
                silent,
                drained,
                upgradesRequested > upgradesDone,
                upgradeError,
                last,
                last.sessions().counters());
    }
}
