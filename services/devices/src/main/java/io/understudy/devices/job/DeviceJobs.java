package io.understudy.devices.job;

import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.inventory.DeviceTargets.Target;
import io.understudy.devices.inventory.GroupSettings;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceFact;
import io.understudy.devices.view.DeviceJob;
import io.understudy.devices.view.DeviceJobDevices;
import io.understudy.devices.view.DeviceJobOrder;
import io.understudy.devices.view.DeviceTrouble;
import io.understudy.devices.view.JobDevice;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.Connections;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;

/** Jobs as people order and see them; whichever node has the lock carries them out. */
public final class DeviceJobs {

    private static final int SHOWN = 30;
    private static final int KEPT = 200;
    private static final int DEVICES_SHOWN = 500;
    private static final String JOBS =
            "SELECT j.id, j.kind, j.groupname, j.maker, j.made, j.ended, coalesce(j.node, ''),"
                    + " j.stopped, count(t.device), count(t.device) FILTER (WHERE t.state IN"
                    + " ('DONE', 'NOTHING_TO_DO')), count(t.device) FILTER (WHERE t.state IN"
                    + " ('FAILED', 'UNKNOWN')), count(t.device) FILTER (WHERE t.state = 'LEFT'),"
                    + " coalesce(j.undoes, 0) FROM understudy_device_job j LEFT JOIN"
                    + " understudy_device_work t ON t.job = j.id";

    private final Connections connections;
    private final SealedSettings seal;
    private final DeviceTargets targets;
    private final Clock clock;

    public DeviceJobs(
            Connections connections, SealedSettings seal, DeviceTargets targets, Clock clock) {
        this.connections = connections;
        this.seal = seal;
        this.targets = targets;
        this.clock = clock;
    }

    /** Returns the last jobs, the newest first. */
    public List<DeviceJob> list() throws SQLException {
        return connections.read(
                connection -> jobs(connection, " GROUP BY j.id ORDER BY j.id DESC LIMIT ?", SHOWN));
    }

    private static List<DeviceJob> jobs(Connection connection, String rest, long number)
            throws SQLException {
        List<DeviceJob> jobs = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(JOBS + rest)) {
            select.setLong(1, number);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    Timestamp ended = found.getTimestamp(6);
                    jobs.add(
                            new DeviceJob(
                                    found.getLong(1),
                                    found.getString(2),
                                    found.getString(3),
                                    found.getString(4),
                                    found.getTimestamp(5).toInstant().toString(),
                                    ended == null ? null : ended.toInstant().toString(),
                                    found.getString(7),
                                    found.getBoolean(8),
                                    found.getInt(9),
                                    found.getInt(10),
                                    found.getInt(11),
                                    found.getInt(12),
                                    found.getLong(13)));
                }
            }
        }
        return jobs;
    }

    private static DeviceJob job(Connection connection, long id) throws SQLException {
        return jobs(connection, " WHERE j.id = ? GROUP BY j.id", id).stream()
                .findFirst()
                .orElse(null);
    }

    /** Returns a job with its devices. */
    public DeviceJobDevices find(long id) throws SQLException, ServiceException {
        DeviceJobDevices found =
                connections.read(
                        connection ->
                                new DeviceJobDevices(job(connection, id), devices(connection, id)));
        if (found.job() == null) {
            throw unknown(id);
        }
        return found;
    }

    private static ServiceException unknown(long id) {
        return new ServiceException(
                ServiceException.Kind.NOT_FOUND, "devices-job-unknown", id, KEPT);
    }

    private static List<JobDevice> devices(Connection connection, long job) throws SQLException {
        List<JobDevice> devices = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT d.id, d.name, d.address, d.kind, t.state, t.step, t.changed,"
                                + " t.sent, t.trouble FROM understudy_device_work t JOIN"
                                + " understudy_device d ON d.id = t.device WHERE t.job = ? ORDER BY"
                                + " array_position(ARRAY['UNKNOWN', 'FAILED', 'RUNNING', 'DONE',"
                                + " 'NOTHING_TO_DO', 'WAITING', 'LEFT'], t.state), lower(d.name),"
                                + " d.id LIMIT "
                                + DEVICES_SHOWN)) {
            select.setLong(1, job);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    devices.add(
                            new JobDevice(
                                    found.getLong(1),
                                    found.getString(2),
                                    found.getString(3),
                                    found.getString(4),
                                    found.getString(5),
                                    found.getString(6),
                                    listed(found.getString(7), DeviceFact[].class),
                                    listed(found.getString(8), String[].class),
                                    SealedSettings.read(found.getString(9), DeviceTrouble.class)));
                }
            }
        }
        return devices;
    }

    private static <T> List<T> listed(String json, Class<T[]> type) {
        return json == null ? List.of() : Arrays.asList(SealedSettings.read(json, type));
    }

    /** Orders a job; it begins within a second. */
    public DeviceJob order(DeviceJobOrder order, String who) throws SQLException, ServiceException {
        String group = order.group() == null ? "" : order.group().strip();
        Collection<Long> devices =
                order.devices() == null ? List.of() : new HashSet<>(order.devices());
        Instant now = clock.instant();
        DeviceJob made =
                connections.change(
                        connection -> {
                            long id =
                                    switch (String.valueOf(order.kind()).toUpperCase(Locale.ROOT)) {
                                        case "CHECK" ->
                                                orderCheck(
                                                        connection,
                                                        targets,
                                                        group,
                                                        devices,
                                                        who,
                                                        now);
                                        case "PUSH" ->
                                                orderPush(connection, group, devices, who, now);
                                        case "UNDO" ->
                                                orderUndo(connection, order.undoes(), who, now);
                                        default -> 0;
                                    };
                            return job(connection, id);
                        });
        if (made == null) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "devices-nothing-to-do");
        }
        return made;
    }

    /**
     * Orders a check.
     *
     * @param group empty for all groups
     * @param chosen empty for all devices
     * @param who empty for the night's
     * @return the number of the job; 0 if there is no device to be checked
     */
    static long orderCheck(
            Connection connection,
            DeviceTargets targets,
            String group,
            Collection<Long> chosen,
            String who,
            Instant now)
            throws SQLException {
        List<Long> devices =
                targets.all(connection).stream()
                        .filter(target -> group.isEmpty() || target.group().equals(group))
                        .filter(target -> chosen.isEmpty() || chosen.contains(target.id()))
                        .filter(target -> target.settings().saysSomething())
                        .map(Target::id)
                        .toList();
        return make(connection, JobKind.CHECK, group, who, now, 0, null, devices);
    }

    /** The settings go with the job: what is changed in the group later is not pushed by it. */
    private long orderPush(
            Connection connection, String group, Collection<Long> chosen, String who, Instant now)
            throws SQLException {
        List<Target> fitting =
                targets.all(connection).stream()
                        .filter(target -> !group.isEmpty() && target.group().equals(group))
                        .filter(target -> target.settings().saysSomething())
                        .filter(
                                target ->
                                        chosen.isEmpty()
                                                ? !target.state().equals("AS_WANTED")
                                                : chosen.contains(target.id()))
                        .toList();
        if (fitting.isEmpty()) {
            return 0;
        }
        GroupSettings settings = fitting.get(0).settings();
        return make(
                connection,
                JobKind.PUSH,
                group,
                who,
                now,
                0,
                seal.seal(settings),
                fitting.stream().map(Target::id).toList());
    }

    private static long orderUndo(Connection connection, Long push, String who, Instant now)
            throws SQLException {
        List<Long> devices = new ArrayList<>();
        String group = "";
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT t.device, j.groupname FROM understudy_device_work t JOIN"
                                + " understudy_device_job j ON j.id = t.job WHERE t.job = ? AND"
                                + " j.kind = 'PUSH' AND j.ended IS NOT NULL AND cardinality(t.ways)"
                                + " > 0 AND t.state IN ('DONE', 'UNKNOWN') AND NOT EXISTS (SELECT"
                                + " FROM understudy_device_job u JOIN understudy_device_work d ON"
                                + " d.job = u.id AND d.device = t.device WHERE u.undoes = j.id AND"
                                + " d.state IN ('WAITING', 'RUNNING', 'DONE', 'NOTHING_TO_DO'))")) {
            select.setLong(1, push == null ? 0 : push);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    devices.add(found.getLong(1));
                    group = found.getString(2);
                }
            }
        }
        return make(
                connection, JobKind.UNDO, group, who, now, push == null ? 0 : push, null, devices);
    }

    private static long make(
            Connection connection,
            JobKind kind,
            String group,
            String who,
            Instant now,
            long undoes,
            String settings,
            Collection<Long> devices)
            throws SQLException {
        if (devices.isEmpty()) {
            return 0;
        }
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "WITH j AS (INSERT INTO understudy_device_job (kind, groupname, maker,"
                                + " made, undoes, settings) VALUES (?, ?, ?, ?, nullif(?, 0), ?)"
                                + " RETURNING id), t AS (INSERT INTO understudy_device_work (job,"
                                + " device) SELECT j.id, d FROM j, unnest(?::bigint[]) d) SELECT id"
                                + " FROM j")) {
            insert.setString(1, kind.name());
            insert.setString(2, group);
            insert.setString(3, who);
            insert.setTimestamp(4, Timestamp.from(now));
            insert.setLong(5, undoes);
            insert.setString(6, settings);
            insert.setArray(7, connection.createArrayOf("bigint", devices.toArray()));
            try (ResultSet made = insert.executeQuery()) {
                made.next();
                long id = made.getLong(1);
                forget(connection);
                return id;
            }
        }
    }

    /** A push that is being undone stays: its ways back are needed. */
    private static void forget(Connection connection) throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement(
                        "DELETE FROM understudy_device_job j WHERE ended IS NOT NULL AND NOT EXISTS"
                                + " (SELECT FROM understudy_device_job u WHERE u.undoes = j.id AND"
                                + " u.ended IS NULL) AND id <= (SELECT max(id) FROM"
                                + " understudy_device_job) - "
                                + KEPT)) {
            delete.executeUpdate();
        }
    }

    /** Stops a job: devices in work are finished, the others left as they are. */
    public DeviceJob stop(long id) throws SQLException, ServiceException {
        DeviceJob stopped =
                connections.change(
                        connection -> {
                            try (PreparedStatement update =
                                    connection.prepareStatement(
                                            "UPDATE understudy_device_job SET stopped = true WHERE"
                                                    + " id = ? AND ended IS NULL")) {
                                update.setLong(1, id);
                                return update.executeUpdate() == 0 ? null : job(connection, id);
                            }
                        });
        if (stopped == null) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "devices-job-over", id);
        }
        return stopped;
    }
}
