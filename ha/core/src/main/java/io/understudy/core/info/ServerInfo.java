package io.understudy.core.info;

import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.InfoView;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The server as {@code getserverinfo} of the health-monitor pairs shows it. */
public final class ServerInfo {

    private ServerInfo() {}

    /**
     * The process and its host at this moment.
     *
     * @param machine the host
     * @param startTime when the process began, ISO 8601 with offset
     * @param timeZone name of its time zone
     * @param offset the zone's offset now
     * @param restarts how often the process was started again since the data directory was made
     * @param usedBytes memory in use
     * @param allocatedBytes memory taken from the host
     * @param mostBytes memory that may be taken
     * @param databaseBytes what the databases occupy on disk, if it was counted
     * @param logLevel of the server's log
     * @param eventDays how many days events are kept
     */
    public record Surroundings(
            Machine machine,
            String startTime,
            String timeZone,
            String offset,
            int restarts,
            long usedBytes,
            long allocatedBytes,
            long mostBytes,
            Optional<Long> databaseBytes,
            String logLevel,
            int eventDays) {}

    /** Returns the information; what has no counterpart here is there without a value. */
    public static InfoView of(
            NodeConfiguration node,
            ClusterView view,
            List<GroupConfiguration> groups,
            Surroundings around) {
        List<ClusterView.Instance> instances =
                view.groups().stream().flatMap(g -> g.instances().stream()).toList();
        String self = node.name().value();
        List<ClusterView.Service> services =
                instances.stream()
                        .flatMap(i -> i.services().stream())
                        .filter(s -> s.node().equals(self))
                        .toList();
        List<InfoView.Section> sections = new ArrayList<>();
        sections.add(configuration(node, view, groups, around));
        for (ClusterView.Service service : services) {
            sections.add(service(service, sections.size()));
        }
        sections.add(monitor(view, around));
        sections.add(new Fields().none("sessions").section("server-sessions"));
        sections.add(new Fields().none("trap-destinations").section("server-traps"));
        long databases =
                instances.stream()
                        .flatMap(i -> i.databases().stream())
                        .filter(d -> d.node().equals(self))
                        .count();
        sections.add(
                new Fields()
                        .add("count-instances", instances.size())
                        .add("count-services", services.size())
                        .add("count-databases", databases)
                        .none("limits")
                        .section("server-counts"));
        boolean serves = instances.stream().anyMatch(i -> self.equals(i.active()));
        return new InfoView("SERVER_INFO", self, view.time(), !serves, sections);
    }

    private static InfoView.Section configuration(
            NodeConfiguration node,
            ClusterView view,
            List<GroupConfiguration> groups,
            Surroundings around) {
        return new Fields()
                .add("product-name", "Understudy")
                .add("version", view.version())
                .add("health-monitor-address", node.address())
                .add("server-role", node.role())
                .add("hardware-version", around.machine().version())
                .add("hardware-product", around.machine().product())
                .add("hardware-serial", around.machine().serial())
                .add("https", node.httpsPort() > 0 ? "ENABLED" : "DISABLED")
                .add("http-port", node.httpPort())
                .add("https-port", node.httpsPort() > 0 ? node.httpsPort() : null)
                .add("log-level", around.logLevel())
                .add("event-days", around.eventDays())
                .none("session-timeout-minutes")
                .add("database-backup-days", backupDays(node, groups))
                .section("server-configuration");
    }

    /** Returns the longest time between two scheduled backups of this node's instances. */
    private static Optional<String> backupDays(
            NodeConfiguration node, List<GroupConfiguration> groups) {
        return groups.stream()
                .flatMap(group -> group.instances().stream())
                .filter(instance -> instance.concerns(node.name()))
                .flatMap(instance -> instance.copies().stream())
                .filter(plan -> plan.mode() != CopyPlan.Mode.OFF)
                .flatMap(plan -> Schedule.of(plan.schedule()).longestPause().stream())
                .max(Comparator.naturalOrder())
                .map(
                        pause ->
                                BigDecimal.valueOf(pause.toMinutes())
                                        .divide(
                                                BigDecimal.valueOf(Duration.ofDays(1).toMinutes()),
                                                3,
                                                RoundingMode.UP)
                                        .stripTrailingZeros()
                                        .toPlainString());
    }

    private static InfoView.Section service(ClusterView.Service service, int number) {
        String wanted =
                service.byHand()
                        ? "DISABLED"
                        : service.condition().equals("STOPPED") ? "DORMANT" : "ENABLED";
        return new Fields()
                .add("service-name", service.name())
                .none("version")
                .add("admin-status", wanted)
                .add("operation-status", service.condition())
                .section("server-service", number);
    }

    private static InfoView.Section monitor(ClusterView view, Surroundings around) {
        return new Fields()
                .add("start-time", around.startTime())
                .add("current-time", view.time())
                .add("time-zone", around.timeZone())
                .add("time-zone-offset", around.offset())
                .add("restarts", around.restarts())
                .add("memory-used-bytes", around.usedBytes())
                .add("memory-allocated-bytes", around.allocatedBytes())
                .add("memory-most-bytes", around.mostBytes())
                .add("database-disk-bytes", around.databaseBytes())
                .section("server-monitor");
    }
}
