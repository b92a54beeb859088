package io.understudy.devices.visit;

import static io.understudy.devices.visit.EmulatedCli.Mode.CONFIG;
import static io.understudy.devices.visit.EmulatedCli.Mode.EXEC;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Junos: a locked candidate, a history of commits, and a timer that outlives the session. */
final class EmulatedJunos extends EmulatedCli {

    private static final String SERVER = "(?:access|system) radius-server " + ADDRESS;
    private static final String MEMBER =
            "access profile \\S+ radius (?:authentication|accounting)-server " + ADDRESS;
    private static final String TRAP_GROUP = "snmp trap-group \\S+";

    /** Earlier configurations, the latest first. */
    private final List<Configuration> history = new ArrayList<>();

    private Session locked;

    /** Whether the shared candidate has somebody's uncommitted changes. */
    volatile boolean modifiedByOthers;

    EmulatedJunos(String configuration) {
        super(configuration);
        history.add(new Configuration("set system host-name of-last-week"));
        on(EXEC, "show version", (s, m) -> "Model: ex3400-48p\nJunos: 21.4R3-S5.4");
        on(EXEC, "set cli (?:complete-on-space off|screen-(?:length|width) 0)", (s, m) -> "");
        on(
                EXEC,
                "show configuration \\| display inheritance no-comments \\| display set",
                (s, m) -> running.text());
        on(EXEC, "configure exclusive", (s, m) -> lock(s));
        on(CONFIG, "exit configuration-mode", (s, m) -> exit(s));
        on(
                CONFIG,
                "rollback ([01])",
                (s, m) -> load(s, m.group(1).equals("0") ? running : history.get(0)));
        on(CONFIG, "commit( confirmed [1-9]\\d*)?", (s, m) -> commit(s, m.group(1) != null));
        statements();
    }

    private void statements() {
        String leaf =
                "(set "
                        + SERVER
                        + " (?:port|accounting-port|timeout|retry|routing-instance|source-address))";
        on(CONFIG, leaf + " [\\w.]+", (s, m) -> s.put(m.group(1), m.group()));
        on(
                CONFIG,
                "(set " + SERVER + " secret) \"([^\"]+)\"",
                (s, m) -> s.put(m.group(1), m.group(1) + " \"$9$" + m.group(3).length() + "\""));
        on(CONFIG, "set " + MEMBER, (s, m) -> s.put(m.group(), m.group()));
        on(
                CONFIG,
                "set " + TRAP_GROUP + " targets " + ADDRESS,
                (s, m) -> s.put(unquoted(m.group()), unquoted(m.group())));
        on(
                CONFIG,
                "(set " + TRAP_GROUP + " (?:version(?= v1| v2| all)|routing-instance)) \\S+",
                (s, m) -> s.put(unquoted(m.group(1)), unquoted(m.group())));
        on(
                CONFIG,
                "delete (%s(?: source-address)?|%s|%s(?: targets \\S+| version| routing-instance)?)"
                        .formatted(SERVER, MEMBER, TRAP_GROUP),
                (s, m) -> s.remove("set " + unquoted(m.group(1))));
    }

    private static String unquoted(String statement) {
        return statement.replace("\"", "");
    }

    private String lock(Session session) {
        awaitUnlock();
        if (locked != null || modifiedByOthers) {
            return "error: configuration database " + (modifiedByOthers ? "modified" : "locked");
        }
        locked = session;
        load(session, running);
        return session.go(CONFIG, "") + "warning: uncommitted changes will be discarded on exit";
    }

    /** The end of a session that holds the lock may not have been noticed yet. */
    private synchronized void awaitUnlock() {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        try {
            while (locked != null && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String load(Session session, Configuration from) {
        session.candidate = from.copy();
        return "load complete";
    }

    private String exit(Session session) {
        if (session.isDirty()) {
            return session.ask(
                    "Discard uncommitted changes? [yes,no] (yes) ",
                    answer -> disconnected(session));
        }
        disconnected(session);
        return "Exiting configuration mode";
    }

    @Override
    synchronized void disconnected(Session session) {
        if (locked == session) {
            locked = null;
            session.candidate = null;
            session.go(EXEC, "");
            notifyAll();
        }
    }

    private String commit(Session session, boolean timed) {
        commitByOthers(session.candidate.copy());
        timerBase = timed ? history.get(0) : null;
        return "configuration check succeeds\ncommit complete";
    }

    /** Activates a configuration; like any commit, that confirms a pending one. */
    synchronized void commitByOthers(Configuration next) {
        history.add(0, running);
        running = next;
        timerBase = null;
    }

    @Override
    List<String> servers() {
        List<String> members =
                find("", "set access profile office radius authentication-server (.+)");
        return members.isEmpty() ? find("", "set system radius-server (\\S+) secret") : members;
    }

    @Override
    String promptOf(Session session) {
        String timer =
                timerBase == null ? "" : "# commit confirmed will be rolled back in 5 minutes\r\n";
        return "\r\n"
                + timer
                + (session.mode == EXEC
                        ? "{master:0}\r\nops@ex1> "
                        : "{master:0}[edit]\r\nops@ex1# ");
    }

    @Override
    String refusal() {
        return "      ^\nsyntax error.";
    }
}
