package io.understudy.devices.visit;

import static io.understudy.devices.visit.EmulatedCli.Mode.CONFIG;
import static io.understudy.devices.visit.EmulatedCli.Mode.EXEC;
import static io.understudy.devices.visit.EmulatedCli.Mode.GROUP;

import java.util.List;
import java.util.regex.Matcher;

/** Ruijie, NX-OS and ArubaOS-CX: global RADIUS hosts, which groups list by address. */
final class EmulatedGroupCli extends EmulatedCli {

    private static final String HOST = "(radius-server host " + ADDRESS + ")";
    private static final String TRAP_HOST = "(snmp-server host " + ADDRESS + ")";
    private static final String OFFICE = "aaa group server radius office";

    private final String kind;

    EmulatedGroupCli(String kind, String configuration) {
        super(configuration);
        this.kind = kind;
        on(EXEC, "show running-config", (s, m) -> "!\n" + running.text());
        on(EXEC, "show startup-config", (s, m) -> "!\n" + saved.text());
        on(EXEC, "configure terminal", (s, m) -> s.go(CONFIG, ""));
        on(CONFIG, "aaa group server radius \\S+", (s, m) -> s.go(GROUP, m.group()));
        on(CONFIG, "end", (s, m) -> s.go(EXEC, ""));
        on(GROUP, "end", (s, m) -> s.go(EXEC, ""));
        on(GROUP, "exit", (s, m) -> s.go(CONFIG, ""));
        switch (kind) {
            case "ruijie" -> ruijie();
            case "nx-os" -> nexus();
            default -> aruba();
        }
    }

    private void ruijie() {
        on(
                EXEC,
                "show version",
                (s, m) ->
                        "System description      : Ruijie Gigabit Switch(S2910) By Ruijie Networks\n"
                                + "System software version : S29_RGOS 11.4(1)B74P1");
        on(EXEC, "terminal (?:length 0|width 256|no monitor)", (s, m) -> "");
        on(EXEC, "write", (s, m) -> save() + "[OK]");
        String ports = "(?: auth-port 1812)?(?: acct-port 1813)?";
        on(
                CONFIG,
                HOST + ports + " key (7 )?(\\S+)",
                (s, m) -> s.put(m.group(1), m.group(1) + " key 7 " + cipher(m.group(4))));
        on(CONFIG, "no " + HOST + ports, (s, m) -> removeHost(s, m));
        on(GROUP, "server " + ADDRESS + ports, (s, m) -> addMember(s, m.group(1), ""));
        on(GROUP, "no (server " + ADDRESS + ")" + ports, (s, m) -> s.remove(m.group(1)));
        receivers(
                "("
                        + TRAP_HOST
                        + "(?: vrf \\S+)?)( traps version (?:1|2c|3 priv) \\S+)(?: udp-port 162)?");
        setting(CONFIG, "snmp-server enable traps", "", "");
        setting(CONFIG, "radius-server deadtime", " \\d+", "");
    }

    private void nexus() {
        on(
                EXEC,
                "show version",
                (s, m) ->
                        "Cisco Nexus Operating System (NX-OS) Software\n"
                                + "  BIOS: version 05.45\n  NXOS: version 9.3(10)");
        on(EXEC, "terminal (?:length 0|width 511|no monitor)", (s, m) -> "");
        on(EXEC, "copy running-config startup-config", (s, m) -> save() + "Copy complete.");
        on(EXEC, "test aaa server radius " + ADDRESS + "(?: vrf (\\S+))? (\\S+) \\S+", this::test);
        on(
                CONFIG,
                HOST
                        + " key [07] (\\S+)(?: auth-port 1812 acct-port 1813)?( authentication accounting)",
                (s, m) ->
                        s.put(
                                m.group(1),
                                m.group(1) + " key 7 " + cipher(m.group(3)) + m.group(4)));
        on(CONFIG, "no " + HOST, (s, m) -> removeHost(s, m));
        on(GROUP, "server " + ADDRESS, (s, m) -> addMember(s, m.group(1), ""));
        on(GROUP, "no (server " + ADDRESS + ")", (s, m) -> s.remove(m.group(1)));
        String traps = TRAP_HOST + "( traps)( version (?:1|2c|3 priv) \\S+)(?: udp-port 162)?";
        on(CONFIG, "no " + traps, (s, m) -> s.remove(m.group(1)));
        receivers("(" + TRAP_HOST + " traps)( version (?:1|2c|3 priv) \\S+)(?: udp-port 162)?");
        receivers("(" + TRAP_HOST + " use-vrf)( \\S+)(?: udp-port 162)?");
        setting(GROUP, "deadtime", " \\d+", " \\d+");
        setting(CONFIG, "radius-server deadtime", " \\d+", " \\d+");
    }

    private String test(Session session, Matcher command) {
        String server = command.group(1);
        List<String> key = find("", "radius-server host " + server + " key 7 (\\S+)");
        if (key.isEmpty() || !"management".equals(command.group(2)) || drops.test(server)) {
            return "error authenticating to server, status=7";
        }
        radius.accept(command.group(3), server);
        return key.get(0).contains("stale")
                ? "error authenticating to server, status=7"
                : "user has failed authentication";
    }

    private void aruba() {
        on(EXEC, "show version", (s, m) -> "ArubaOS-CX\nVersion      : FL.10.12.1021");
        on(EXEC, "no page", (s, m) -> "");
        on(EXEC, "end", (s, m) -> "");
        on(EXEC, "write memory", (s, m) -> save() + "Copying configuration: [Success]");
        on(EXEC, "checkpoint auto (?:[1-5]?\\d|60)", (s, m) -> setTimer(running.copy()));
        on(EXEC, "checkpoint auto confirm", (s, m) -> setTimer(null));
        String vrf = "( vrf \\S+)?";
        on(
                CONFIG,
                HOST
                        + " key plaintext (\\S{1,32})( timeout \\d+) port 1812 acct-port 1813( retries [0-5])"
                        + vrf,
                (s, m) ->
                        s.put(
                                m.group(1),
                                "%s key ciphertext %s%s%s%s"
                                        .formatted(
                                                m.group(1),
                                                cipher(m.group(3)),
                                                m.group(4),
                                                m.group(5),
                                                orEmpty(m.group(6)))));
        on(CONFIG, "no " + HOST + "(?: port 1812)?" + vrf, (s, m) -> removeHost(s, m));
        String server = "server " + ADDRESS + "(?: port 1812)?" + vrf;
        on(GROUP, server, (s, m) -> addMember(s, m.group(1), orEmpty(m.group(2))));
        on(GROUP, "no " + server, (s, m) -> s.remove("server " + m.group(1) + orEmpty(m.group(2))));
        String traps =
                "(snmp-server host \\S+ trap version (?:v1|v2c|v3))(?: community public|( community \\S+| user \\S+))?(?: port 162)?"
                        + vrf;
        on(
                CONFIG,
                traps,
                (s, m) ->
                        s.put(m.group(1), m.group(1) + orEmpty(m.group(2)) + orEmpty(m.group(3))));
        on(CONFIG, "no " + traps, (s, m) -> s.remove(m.group(1)));
    }

    private String setTimer(Configuration base) {
        if ((base == null) == (timerBase == null)) {
            return "Failed: wrong state of the auto checkpoint mode";
        }
        timerBase = base;
        return "";
    }

    /** In the syntax, group 1 identifies the entry and group 4 is the rest of its line. */
    private void receivers(String syntax) {
        on(CONFIG, syntax, (s, m) -> s.put(m.group(1), m.group(1) + m.group(4)));
        on(CONFIG, "no " + syntax, (s, m) -> s.remove(m.group(1)));
    }

    private void setting(Mode mode, String name, String value, String valueAfterNo) {
        on(mode, name + value, (s, m) -> s.put(name, m.group()));
        on(mode, "no " + name + valueAfterNo, (s, m) -> s.remove(name));
    }

    private static String cipher(String secret) {
        return secret.startsWith("Q") ? secret : "Q" + secret.length();
    }

    private String addMember(Session session, String address, String vrf) {
        if (find("", "radius-server host (\\S+) .*" + vrf).stream().noneMatch(address::equals)) {
            return "Error: the server is not defined";
        }
        return session.put("server " + address, "server " + address + vrf);
    }

    private String removeHost(Session session, Matcher host) {
        boolean listed = find(OFFICE, "server (\\S+)").contains(host.group(2));
        return listed ? "Error: the server is in a group" : session.remove(host.group(1));
    }

    @Override
    List<String> servers() {
        List<String> members = find(OFFICE, "server (\\S+)");
        return members.isEmpty() ? find("", "radius-server host (\\S+)") : members;
    }

    @Override
    String promptOf(Session session) {
        return switch (session.mode) {
            case EXEC -> "edge-1# ";
            case CONFIG -> "edge-1(config)# ";
            case GROUP -> "edge-1(config-radius)# ";
        };
    }

    @Override
    String refusal() {
        return switch (kind) {
            case "ruijie" -> "% Unknown command.";
            case "nx-os" -> "      ^\n% Invalid command at '^' marker.";
            default -> "Invalid input: x";
        };
    }
}
