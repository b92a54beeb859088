package io.understudy.aaa.rest;

import io.understudy.aaa.data.DeviceStore;
import io.understudy.aaa.data.GroupStore;
import io.understudy.aaa.data.LoginHistory;
import io.understudy.aaa.data.SessionChange;
import io.understudy.aaa.data.SessionHistory;
import io.understudy.aaa.data.UserStore;
import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.view.DeviceOrder;
import io.understudy.aaa.view.GroupOrder;
import io.understudy.aaa.view.NetworkDevice;
import io.understudy.aaa.view.NetworkDevices;
import io.understudy.aaa.view.NetworkUser;
import io.understudy.aaa.view.NetworkUsers;
import io.understudy.aaa.view.TrialLogin;
import io.understudy.aaa.view.UserOrder;
import io.understudy.part.control.ControlRequest;
import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetImport;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.Connections;
import io.understudy.part.store.SealedSecrets;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The questions of the console, by method and first word of the path. */
public final class DataRoutes implements ControlRoutes {

    /** A spreadsheet takes so many; the largest site that was told of has a tenth. */
    private static final int MOST_EXPORTED = 100_000;

    private static final int PAGE = 500;

    private final UserStore users;
    private final GroupStore groups;
    private final DeviceStore devices;
    private final SessionHistory sessions;
    private final SessionChange changes;
    private final LoginHistory logins;
    private final SheetImport imports;
    private final TrialDesk trials;
    private final Supplier<Optional<Policy>> policies;
    private final Map<String, Route> routes = new LinkedHashMap<>();

    public DataRoutes(
            Connections connections,
            Optional<SealedSecrets> secrets,
            Supplier<Optional<Policy>> policies,
            Optional<DirectoryUsers> directory,
            Clock clock,
            String node) {
        this.policies = policies;
        users = new UserStore(connections, secrets, clock.getZone());
        groups = new GroupStore(connections);
        devices = new DeviceStore(connections, secrets);
        sessions = new SessionHistory(connections, this::deviceName, clock);
        changes = new SessionChange(connections);
        logins = new LoginHistory(connections, users, clock);
        imports =
                new SheetImport(
                        connections,
                        "understudy_import",
                        Map.of("users", users, "devices", devices));
        trials = new TrialDesk(new SecureRandom(), directory, clock, node);
        addQuestions();
        addChanges();
    }

    private void addQuestions() {
        routes.put(
                "GET sessions",
                q ->
                        q.text("user").isEmpty()
                                ? sessions.online(q.text("text"), q.text("after"), q.limit())
                                : sessions.of(q.text("user"), q.text("after"), q.limit()));
        routes.put(
                "GET logins",
                q -> logins.list(q.text("text"), q.flag("refused"), q.text("after"), q.limit()));
        routes.put("GET why", q -> logins.why(q.text("text")));
        routes.put("GET figures", q -> logins.figures());
        routes.put("POST trial", this::trial);
        routes.put(
                "GET users",
                q ->
                        q.name().isEmpty()
                                ? userPage(q)
                                : users.find(q.name())
                                        .orElseThrow(
                                                () ->
                                                        new ServiceException(
                                                                ServiceException.Kind.NOT_FOUND,
                                                                "aaa-user-unknown",
                                                                q.name())));
        routes.put("GET users.csv", q -> userTable());
        routes.put("GET groups", q -> groups.list());
        routes.put(
                "GET devices",
                q ->
                        q.name().isEmpty()
                                ? devices.list(q.text("text"), q.text("after"), q.limit())
                                : devices.find(q.number()));
        routes.put("GET devices.csv", q -> deviceTable());
        routes.put("GET imports", q -> imports.past());
    }

    private void addChanges() {
        routes.put("POST users", q -> users.add(q.as(UserOrder.class)));
        routes.put("PUT users", q -> users.change(q.name(), q.as(UserOrder.class)));
        routes.put("DELETE users", q -> users.remove(q.name()));
        routes.put(
                "PUT groups",
                q -> {
                    groups.change(q.name(), q.as(GroupOrder.class));
                    return groups.list();
                });
        routes.put("POST devices", q -> devices.save(0, q.as(DeviceOrder.class)));
        routes.put("PUT devices", q -> devices.save(q.number(), q.as(DeviceOrder.class)));
        routes.put("DELETE devices", q -> devices.remove(q.number()));
        routes.put("DELETE sessions", q -> changes.order(q.number(), Map.of(), q.text("who")));
        routes.put("PUT sessions", q -> changes.order(q.number(), q.words(), q.text("who")));
        routes.put("POST imports", q -> imports.bring(SheetImport.Request.of(q)));
        routes.put("DELETE imports", q -> imports.undo(q.number()));
    }

    @Override
    public Optional<Route> route(String method, String word) {
        return Optional.ofNullable(routes.get(method + " " + word));
    }

    private NetworkUsers userPage(ControlRequest q) throws SQLException {
        return q.flag("unverified")
                ? users.unverified(q.text("text"), q.flag("guests"), q.text("after"), q.limit())
                : users.list(q.text("text"), q.flag("guests"), q.text("after"), q.limit());
    }

    private Optional<String> deviceName(String address) {
        try {
            InetAddress found = InetAddress.getByName(address);
            return policies.get().flatMap(policy -> policy.device(found)).map(Device::name);
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private Object trial(ControlRequest inquiry) throws ServiceException {
        TrialLogin login = inquiry.as(TrialLogin.class);
        if (login.user() == null || login.user().isBlank() || login.password() == null) {
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "aaa-trial-lacks");
        }
        if (login.password().getBytes(StandardCharsets.UTF_8).length > 128
                || login.user().length() > 60
                || login.station() != null && login.station().length() > 60) {
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "aaa-trial-long");
        }
        Policy policy =
                policies.get()
                        .orElseThrow(
                                () ->
                                        new ServiceException(
                                                ServiceException.Kind.PART_SILENT, "aaa-no-users"));
        return trials.decide(login, policy);
    }

    private String userTable() throws SQLException {
        SheetWriter table = new SheetWriter();
        table.add(
                List.of(
                        "name",
                        "groups",
                        "ends",
                        "blocked",
                        "vlan",
                        "acl",
                        "times",
                        "places",
                        "note",
                        "host",
                        UserStore.NO_PASSWORD));
        String after = "";
        for (int i = 0; i < MOST_EXPORTED / PAGE && (i == 0 || !after.isEmpty()); i++) {
            NetworkUsers page = users.list("", false, after, PAGE);
            for (NetworkUser user : page.users()) {
                table.add(
                        Arrays.asList(
                                user.name(),
                                String.join(", ", user.groups()),
                                user.ends(),
                                user.blocked() ? "yes" : "no",
                                user.vlan(),
                                user.acl(),
                                user.times(),
                                user.places(),
                                user.note(),
                                user.host(),
                                user.withoutPassword() ? "yes" : "no"));
            }
            after = page.next();
        }
        return table.toString();
    }

    private String deviceTable() throws SQLException {
        SheetWriter table = new SheetWriter();
        table.add(List.of("address", "name", "kind", "signed", "note"));
        NetworkDevices all = devices.list("", "", MOST_EXPORTED);
        for (NetworkDevice device : all.devices()) {
            table.add(
                    Arrays.asList(
                            device.address(),
                            device.name(),
                            device.kind(),
                            device.signed(),
                            device.note()));
        }
        return table.toString();
    }
}
