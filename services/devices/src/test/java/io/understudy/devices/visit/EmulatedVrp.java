package io.understudy.devices.visit;

import static io.understudy.devices.visit.EmulatedCli.Mode.CONFIG;
import static io.understudy.devices.visit.EmulatedCli.Mode.EXEC;
import static io.understudy.devices.visit.EmulatedCli.Mode.GROUP;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;

/** Huawei VRP in its four dialects; all but VRP 5 have a candidate configuration. */
final class EmulatedVrp extends EmulatedCli {

    private static final String VPN = "( vpn-instance \\S+)?";
    private static final String SOURCE = "(?: source (?:LoopBack ?\\d|ip-address [\\d.]+))?";
    private static final String ROLE = "(authentication|accounting) ";

    private final boolean twoStage;
    private final String group;
    private Session inTrial;

    EmulatedVrp(String kind, String configuration) {
        super(configuration);
        twoStage = !kind.equals("vrp-5");
        switch (kind) {
            case "vrp-5" -> group = templates("5.170 (S5720 V200R019C10SPC500)");
            case "vrp-8" -> group = templates("8.211 (CE6866 V300R021C10SPC100)");
            case "vrp-8-ce" -> group = cloudEngineGroups();
            default -> group = routerGroups();
        }
        views();
        traps();
        if (twoStage) {
            commits();
        }
    }

    private void version(String version) {
        on(EXEC, "display version", (s, m) -> "VRP (R) software, Version " + version);
    }

    private void views() {
        on(EXEC, "undo terminal monitor|screen-length 0 temporary", (s, m) -> "Info: Done.");
        on(EXEC, "display saved-configuration", (s, m) -> "#\n" + saved.text() + "return");
        on(EXEC, "save", (s, m) -> askToSave(s));
        on(EXEC, "system-view", (s, m) -> enter(s));
        on(CONFIG, group + " \\S+", (s, m) -> s.go(GROUP, m.group()));
        on(GROUP, "quit", (s, m) -> s.go(CONFIG, ""));
        for (Mode mode : Mode.values()) {
            on(mode, "return", (s, m) -> leave(s));
            on(mode, "display current-configuration", (s, m) -> "#\n" + running.text() + "return");
            on(mode, "test-aaa (\\S+) \\S+ radius-(template|group) (\\S+) pap", (s, m) -> test(m));
        }
    }

    private String askToSave(Session session) {
        return session.ask(
                "The current configuration will be written to the device.\r\n"
                        + "Are you sure to continue?[Y/N]",
                ifYes(this::save));
    }

    private static Consumer<String> ifYes(Runnable action) {
        return answer -> {
            if (answer.equalsIgnoreCase("y")) {
                action.run();
            }
        };
    }

    private String enter(Session session) {
        session.candidate = twoStage ? running.copy() : null;
        return session.go(CONFIG, "");
    }

    private String leave(Session session) {
        Configuration uncommitted = session.isDirty() ? session.candidate : null;
        session.candidate = null;
        session.go(EXEC, "");
        return uncommitted == null
                ? ""
                : session.ask(
                        "Warning: Uncommitted configurations found, commit them before exiting?"
                                + " [Y(yes)/N(no)/C(cancel)]:",
                        ifYes(() -> running = uncommitted));
    }

    private void commits() {
        for (Mode mode : List.of(CONFIG, GROUP)) {
            on(mode, "commit( trial \\d{2,5})?", (s, m) -> commit(s, m.group(1) != null));
            on(mode, "clear configuration candidate", (s, m) -> enter(s));
            on(
                    mode,
                    "abort trial",
                    (s, m) ->
                            inTrial != s
                                    ? "Error: No trial configuration."
                                    : s.ask(
                                            "Warning: The trial configuration will be rolled back."
                                                    + " Continue? [Y/N]:",
                                            ifYes(() -> disconnected(s))));
        }
    }

    private String commit(Session session, boolean trial) {
        if (timerBase != null && inTrial != session) {
            return "Error: The system is locked by a trial configuration.";
        }
        timerBase = !trial ? null : timerBase == null ? running : timerBase;
        inTrial = trial ? session : null;
        running = session.candidate.copy();
        return trial ? "Info: The system enters the trial configuration mode." : "";
    }

    /** A trial without a persistence ID ends with its session. */
    @Override
    void disconnected(Session session) {
        if (inTrial == session) {
            inTrial = null;
            expireTimer();
            session.candidate = running.copy();
        }
    }

    private void traps() {
        String host =
                "snmp-agent target-host trap address udp-domain "
                        + ADDRESS
                        + "(?: udp-port 162)?"
                        + VPN
                        + " params securityname (cipher )?(\\S+)";
        on(CONFIG, host + "( v1| v2c| v3 privacy)?", (s, m) -> putHost(s, m));
        on(CONFIG, "undo " + host, (s, m) -> s.remove(hostKey(m)));
        on(CONFIG, "undo snmp-agent trap enable", (s, m) -> s.remove("snmp-agent trap enable"));
        on(
                CONFIG,
                "snmp-agent trap enable",
                (s, m) ->
                        s.ask(
                                "Warning: All switches of SNMP trap/notification will be open."
                                        + " Continue? [Y/N]:",
                                ifYes(() -> s.put(m.group(), m.group()))));
    }

    private static String putHost(Session session, Matcher host) {
        return session.put(hostKey(host), hostKey(host) + orEmpty(host.group(5)));
    }

    private static String hostKey(Matcher host) {
        return "snmp-agent target-host trap address udp-domain %s%s params securityname cipher %s"
                .formatted(host.group(1), orEmpty(host.group(2)), cipher(host.group(4)));
    }

    private static String cipher(String secret) {
        return secret.startsWith("%^%#") ? secret : "%^%#" + secret.length() + "%^%#";
    }

    private String templates(String version) {
        version(version);
        String server = "(radius-server " + ROLE + ADDRESS + " \\d+" + VPN + ")";
        on(
                GROUP,
                server + SOURCE + " weight (?:100|\\d\\d?)",
                (s, m) -> s.put(m.group(1), m.group()));
        on(GROUP, "undo " + server, (s, m) -> s.remove(m.group(1)));
        on(
                GROUP,
                "(radius-server shared-key) cipher (\\S+)",
                (s, m) ->
                        s.ask(
                                "Warning: The shared-key complexity is low. Use a combinat\r\n"
                                        + "ion of characters. Continue? [Y/N]:",
                                ifYes(
                                        () ->
                                                s.put(
                                                        m.group(1),
                                                        m.group(1)
                                                                + " cipher "
                                                                + cipher(m.group(2))))));
        on(GROUP, "undo (radius-server shared-key)", (s, m) -> s.remove(m.group(1)));
        timers("timeout|dead-time|retransmit");
        return "radius-server template";
    }

    private void timers(String names) {
        String timer = "(radius-server (?:" + names + "))";
        on(GROUP, timer + " [1-9]\\d*", (s, m) -> s.put(m.group(1), m.group()));
        on(GROUP, "undo " + timer, (s, m) -> s.remove(m.group(1)));
    }

    private String routerGroups() {
        version("8.210 (NetEngine 8000 V800R021C00SPC100)");
        String server = "(radius-server " + ROLE + ADDRESS + VPN + ")";
        on(
                GROUP,
                server + "(" + SOURCE + " \\d+)( weight 0)?",
                (s, m) -> s.put(m.group(1), m.group(1) + m.group(5) + " weight 0"));
        on(GROUP, "undo " + server + " \\d+", (s, m) -> s.remove(m.group(1)));
        on(
                GROUP,
                "(radius-server shared-key-cipher) (\\S+)",
                (s, m) -> s.put(m.group(1), m.group(1) + " " + cipher(m.group(2))));
        timers("timeout");
        return "radius-server group";
    }

    private String cloudEngineGroups() {
        version("8.180 (CE6855HI V200R005C10SPC800)");
        String server = "(radius server " + ROLE + ADDRESS + " \\d+" + VPN + ")";
        on(
                GROUP,
                server + SOURCE + " shared-key-cipher (\\S+)( secondary)?",
                EmulatedVrp::putServer);
        on(GROUP, "undo " + server + " secondary", (s, m) -> remove(s, m.group(1), true));
        on(GROUP, "undo (radius server \\w+)", (s, m) -> remove(s, m.group(1), false));
        return "radius server group";
    }

    private static String putServer(Session session, Matcher server) {
        boolean secondary = server.group(6) != null;
        if (session.lines().stream()
                .anyMatch(
                        line ->
                                startsWith(line, server.group(1))
                                        && isSecondary(line) != secondary)) {
            return "Error: The server already exists.";
        }
        String line = server.group().substring(0, server.start(5)) + cipher(server.group(5));
        if (secondary) {
            return session.put(server.group(1), line + " secondary");
        }
        remove(session, "radius server " + server.group(2), false);
        session.lines().add(0, line);
        return "";
    }

    private static boolean isSecondary(String line) {
        return line.endsWith(" secondary");
    }

    private static String remove(Session session, String key, boolean secondary) {
        session.lines().removeIf(line -> startsWith(line, key) && isSecondary(line) == secondary);
        return "";
    }

    /** VRP 5 shows its prompt first and the result later. */
    private String test(Matcher command) {
        if (!group.endsWith(command.group(2))) {
            return refusal();
        }
        radius.accept(command.group(1), servers().get(0));
        String result =
                running.text().contains("%^%#stale")
                        ? "Info: Authentication may fail due to incorrect shared key."
                        : "Info: Authentication may fail due to incorrect name or password.";
        logLine = twoStage ? "" : result;
        return twoStage ? result : "";
    }

    @Override
    List<String> servers() {
        return find(group + " office", "radius.server authentication (.+)").stream()
                .sorted(Comparator.comparingInt(EmulatedVrp::rank).reversed())
                .map(line -> line.split(" ")[0])
                .toList();
    }

    private static int rank(String server) {
        int weight = server.indexOf(" weight ");
        if (weight >= 0) {
            return Integer.parseInt(server.substring(weight + " weight ".length()));
        }
        return isSecondary(server) ? 0 : 1;
    }

    @Override
    String promptOf(Session session) {
        if (session.mode == EXEC) {
            return "HRP_M<core 1>";
        }
        String mark = !twoStage ? "" : session.isDirty() ? "*" : "~";
        return "HRP_M[" + mark + "core 1" + (session.mode == GROUP ? "-radius-office]" : "]");
    }

    @Override
    String refusal() {
        return "        ^\nError: Unrecognized command found at '^' position.";
    }
}
