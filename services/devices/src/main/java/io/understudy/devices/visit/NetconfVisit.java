package io.understudy.devices.visit;

import static io.understudy.devices.speak.NetconfSession.escape;
import static io.understudy.devices.speak.NetconfSession.text;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.snapshot.ConfigurationLine;
import io.understudy.devices.snapshot.ConfigurationSnapshot;
import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.speak.NetconfSession;
import io.understudy.devices.speak.SshDoor;
import io.understudy.devices.visit.Reading.Moment;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * A visit by NETCONF to a device with ietf-system (RFC 7317). The change is committed for a time
 * only, and goes back by itself unless it is confirmed.
 */
final class NetconfVisit implements Conversation {

    private static final String SYSTEM = "urn:ietf:params:xml:ns:yang:ietf-system";
    private static final String CAPABILITY = "urn:ietf:params:netconf:capability:";
    private static final String OURS = "understudy-";
    private static final String FILTER =
            "<filter type=\"subtree\"><system xmlns=\""
                    + SYSTEM
                    + "\"><radius/><authentication><user-authentication-order/></authentication></system></filter>";

    /** Puts an element of a list before the others. */
    private static final String FIRST =
            " xmlns:yang=\"urn:ietf:params:xml:ns:yang:1\" yang:insert=\"first\"";

    /** The defaults of ietf-system, which a device need not show. */
    private static final int USUAL_SECONDS = 5;

    private static final int USUAL_TRIES = 2;

    /** A device needs a moment to roll back after the session has ended. */
    private static final int RECONNECT_ATTEMPTS = 3;

    private final SshDoor door;
    private final DeviceAccess device;
    private final LoginIntent intent;
    private final PushLimits limits;
    private NetconfSession session;
    private String edit = "";
    private Radius firstReading;

    /** The device's authentication methods at the last reading. */
    private List<String> methods = List.of();

    /** Whether this session has started a change that it has not confirmed. */
    private boolean unconfirmed;

    private boolean changed;
    private boolean mayBeRollingBack;

    /**
     * @throws DeviceTroubleException if the intent is about more than logins
     */
    NetconfVisit(SshDoor door, DeviceAccess device, DeviceIntent intent, PushLimits limits)
            throws DeviceTroubleException {
        this.door = door;
        this.device = device;
        this.limits = limits;
        if (intent.traps().isPresent() || intent.logins().isEmpty()) {
            throw DeviceTroubleException.of(
                    Cause.NOT_POSSIBLE,
                    device.name()
                            + " supports setting RADIUS servers by NETCONF, but not trap"
                            + " receivers: configure those by SNMP or SSH",
                    "what",
                    "SNMP");
        }
        this.intent = intent.logins().get();
    }

    /** A server of the device's list. */
    private record Server(String name, String address, String port) {}

    /** The device's list, and how it treats silent servers. */
    private record Radius(List<Server> servers, int seconds, int tries) {

        private Optional<Server> find(String address, int port) {
            return servers.stream()
                    .filter(one -> one.address().equals(address))
                    .filter(one -> one.port().equals(String.valueOf(port)))
                    .findFirst();
        }

        private ConfigurationSnapshot snapshot() {
            Set<ConfigurationLine> lines = new LinkedHashSet<>();
            for (Server one : servers) {
                String place = one.address() + ":" + one.port();
                lines.add(ConfigurationLine.in("server " + one.name(), place));
            }
            lines.add(ConfigurationLine.in("options", "timeout " + seconds));
            lines.add(ConfigurationLine.in("options", "attempts " + tries));
            return new ConfigurationSnapshot(lines, servers.stream().map(Server::name).toList());
        }

        /** Returns the servers in their order and the timers, for the history. */
        private String text() {
            StringBuilder text = new StringBuilder();
            for (Server one : servers) {
                text.append("server %s %s:%s\n".formatted(one.name(), one.address(), one.port()));
            }
            return text + "timeout " + seconds + "\nattempts " + tries + "\n";
        }

        /** Returns a name for a new server that does not replace another entry. */
        private String unusedName(String wanted) {
            String name = wanted;
            for (int i = 2; servers.stream().map(Server::name).anyMatch(name::equals); i++) {
                name = wanted + "_" + i;
            }
            return name;
        }
    }

    private NetconfSession session() throws DeviceTroubleException {
        if (session == null) {
            session = connect();
            if (!session.offers(SYSTEM)
                    || !session.offers(CAPABILITY + "candidate")
                    || !session.offers(CAPABILITY + "confirmed-commit")) {
                throw DeviceTroubleException.of(
                        Cause.NOT_POSSIBLE,
                        device.name()
                                + " does not offer ietf-system with confirmed commits by NETCONF:"
                                + " configure it by its shell",
                        "what",
                        "ietf-system, confirmed-commit");
            }
        }
        return session;
    }

    private NetconfSession connect() throws DeviceTroubleException {
        long end = System.nanoTime() + limits.whole().toNanos();
        for (int attempt = 1; ; attempt++) {
            try {
                return NetconfSession.open(door, device, end);
            } catch (DeviceTroubleException e) {
                if (!mayBeRollingBack || attempt == RECONNECT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public Reading read(Moment moment) throws DeviceTroubleException {
        Radius radius = radius();
        List<FactDifference> differences = new ArrayList<>();
        StringBuilder change = new StringBuilder();
        StringBuilder back = new StringBuilder();
        for (String address : intent.servers()) {
            boolean first = address.equals(intent.servers().get(0));
            Optional<Server> there = radius.find(address, intent.loginPort());
            String place = address + ":" + intent.loginPort();
            if (there.isEmpty()) {
                differences.add(new FactDifference(Subject.LOGIN_SERVER, place, "", "asked"));
                String name = radius.unusedName(name(address));
                change.append(added(name, address, first && !radius.servers().isEmpty()));
                back.append(removed(name));
            } else if (first && !radius.servers().get(0).equals(there.get())) {
                Server before = radius.servers().get(0);
                differences.add(
                        new FactDifference(Subject.FIRST_SERVER, place, before.address(), address));
                change.append(moved(there.get().name()));
                for (int i = radius.servers().indexOf(there.get()) - 1; i >= 0; i--) {
                    back.append(moved(radius.servers().get(i).name()));
                }
            }
        }
        int seconds = intent.timers().answerSeconds();
        int tries = intent.timers().tries();
        if (radius.seconds() != seconds) {
            differences.add(setting(Subject.ANSWER_SECONDS, radius.seconds(), seconds));
        }
        if (radius.tries() != tries) {
            differences.add(setting(Subject.TRIES, radius.tries(), tries));
        }
        if (radius.seconds() != seconds || radius.tries() != tries) {
            change.append(options(seconds, tries));
            back.append(options(radius.seconds(), radius.tries()));
        }
        if (moment == Moment.FIRST) {
            edit = change.toString();
            firstReading = radius;
        }
        // It stands there as XML has it.
        HiddenWord secret = new HiddenWord(escape(intent.secret().word()));
        return new Reading(
                differences,
                secret.hideIn(edit).replace("><", ">\n<").lines().toList(),
                List.of(List.of(back.toString())),
                true,
                false,
                radius.snapshot(),
                radius.text(),
                findings());
    }

    /** An empty order leaves the methods to the device, so only one without RADIUS is refused. */
    private Reading.Findings findings() {
        boolean unused =
                !methods.isEmpty()
                        && methods.stream().noneMatch(one -> one.matches("(.*:)?radius"));
        String example = "<user-authentication-order>radius</user-authentication-order>";
        PushTrouble why =
                new PushTrouble(
                        Cause.NO_SCHEME_IN_USE,
                        Map.of("scheme", "radius", "example", example),
                        "This device does not use RADIUS for any login. Add radius before local-users in its user-authentication-order.");
        return new Reading.Findings(
                unused ? Optional.of(why) : Optional.empty(),
                !methods.isEmpty(),
                Optional.empty(),
                List.of());
    }

    private static FactDifference setting(Subject subject, int now, int wanted) {
        return new FactDifference(subject, "", String.valueOf(now), String.valueOf(wanted));
    }

    private Radius radius() throws DeviceTroubleException {
        Document answer = readRunning(session());
        List<Server> servers = new ArrayList<>();
        NodeList found = answer.getElementsByTagNameNS(SYSTEM, "server");
        for (int i = 0; i < found.getLength(); i++) {
            Element one = (Element) found.item(i);
            String port = text(one, "authentication-port");
            servers.add(
                    new Server(
                            text(one, "name"),
                            text(one, "address"),
                            port.isEmpty() ? String.valueOf(LoginIntent.USUAL_LOGIN_PORT) : port));
        }
        NodeList order = answer.getElementsByTagNameNS(SYSTEM, "user-authentication-order");
        methods =
                IntStream.range(0, order.getLength())
                        .mapToObj(i -> order.item(i).getTextContent().strip())
                        .toList();
        NodeList options = answer.getElementsByTagNameNS(SYSTEM, "options");
        return options.getLength() == 0
                ? new Radius(servers, USUAL_SECONDS, USUAL_TRIES)
                : new Radius(
                        servers,
                        number((Element) options.item(0), "timeout", USUAL_SECONDS),
                        number((Element) options.item(0), "attempts", USUAL_TRIES));
    }

    private static Document readRunning(NetconfSession from) throws DeviceTroubleException {
        return from.request(
                "read the RADIUS servers",
                "<get-config><source><running/></source>" + FILTER + "</get-config>");
    }

    private static int number(Element below, String name, int usual) {
        String text = text(below, name);
        return text.matches("\\d{1,4}") ? Integer.parseInt(text) : usual;
    }

    /** The name of another port would take that server's place, and its way back remove it. */
    private String name(String address) {
        int port = intent.loginPort();
        return OURS + address + (port == LoginIntent.USUAL_LOGIN_PORT ? "" : "-" + port);
    }

    private String added(String name, String address, boolean first) {
        return "<server"
                + (first ? FIRST : "")
                + "><name>"
                + name
                + "</name><udp><address>"
                + address
                + "</address><authentication-port>"
                + intent.loginPort()
                + "</authentication-port><shared-secret>"
                + escape(intent.secret().word())
                + "</shared-secret></udp></server>";
    }

    private static String moved(String name) {
        return "<server" + FIRST + "><name>" + escape(name) + "</name></server>";
    }

    private static String removed(String name) {
        return "<server xmlns:nc=\"urn:ietf:params:xml:ns:netconf:base:1.0\""
                + " nc:operation=\"delete\"><name>"
                + escape(name)
                + "</name></server>";
    }

    private static String options(int seconds, int tries) {
        return "<options><timeout>"
                + seconds
                + "</timeout><attempts>"
                + tries
                + "</attempts></options>";
    }

    @Override
    public void keepEarlier() {
        // The device took back what was not confirmed when the session of that push ended.
    }

    @Override
    public void change() throws DeviceTroubleException {
        changed = true;
        commitUnconfirmed(edit);
    }

    private void commitUnconfirmed(String content) throws DeviceTroubleException {
        unconfirmed = true;
        edit(content);
        session()
                .request(
                        "commit for a time",
                        "<commit><confirmed/><confirm-timeout>"
                                + limits.wayBack().toSeconds()
                                + "</confirm-timeout></commit>");
    }

    private void edit(String content) throws DeviceTroubleException {
        session().request("lock the configuration", "<lock><target><candidate/></target></lock>");
        session().request("begin afresh", "<discard-changes/>");
        session()
                .request(
                        "change the RADIUS servers",
                        "<edit-config><target><candidate/></target><config><system xmlns=\""
                                + SYSTEM
                                + "\"><radius>"
                                + content
                                + "</radius></system></config></edit-config>");
    }

    @Override
    public LoginAnswer askForLogin(String user, String password, String server) {
        return LoginAnswer.NO_COMMAND;
    }

    @Override
    public void renewSecrets() {
        throw new IllegalStateException("only a test login shows that a secret is wrong");
    }

    @Override
    public void verifyLogin() throws DeviceTroubleException {
        long end = System.nanoTime() + limits.whole().toNanos();
        try (NetconfSession second = NetconfSession.open(door, device, end)) {
            readRunning(second);
        } catch (DeviceTroubleException e) {
            DeviceTroubleException failure = RollbackErrors.loginFailed(device.name(), e);
            // Ending the session makes the device roll back at once (RFC 6241, 8.4.1).
            try {
                session().request("end the session", "<close-session/>");
            } catch (DeviceTroubleException alreadyEnded) {
                failure.addSuppressed(alreadyEnded);
            }
            close();
            throw failure;
        }
    }

    @Override
    public void keep() throws DeviceTroubleException {
        if (unconfirmed) {
            commit();
            unconfirmed = false;
        }
    }

    private void commit() throws DeviceTroubleException {
        session().request("commit", "<commit/>");
        session()
                .request(
                        "unlock the configuration",
                        "<unlock><target><candidate/></target></unlock>");
    }

    @Override
    public void save() throws DeviceTroubleException {
        if (session().offers(CAPABILITY + "startup")) {
            session()
                    .request(
                            "save",
                            "<copy-config><target><startup/></target><source><running/></source>"
                                    + "</copy-config>");
        }
    }

    @Override
    public void takeBack(WayBack way) throws DeviceTroubleException {
        // A change that was not confirmed goes back as soon as its session ends.
        if (unconfirmed) {
            close();
        }
        Radius now = radius();
        if (changed && now.equals(firstReading)) {
            return;
        }
        StringBuilder back = new StringBuilder();
        for (String one : way.steps().get(0).get(0).split("(?=<server)|(?=<options)")) {
            boolean there =
                    now.servers().stream()
                            .anyMatch(s -> one.contains("<name>" + escape(s.name()) + "</name>"));
            if (there || one.startsWith("<options")) {
                back.append(one);
            }
        }
        if (back.length() > 0) {
            commitUnconfirmed(back.toString());
        }
    }

    @Override
    public void close() {
        NetconfSession open = session;
        session = null;
        mayBeRollingBack |= unconfirmed;
        unconfirmed = false;
        if (open != null) {
            open.close();
        }
    }
}
