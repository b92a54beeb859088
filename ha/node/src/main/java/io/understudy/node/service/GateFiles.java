package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.host.process.LeaseGate;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files in /etc that make units depend on an instance's {@link LeaseGate}. Each change can be
 * repeated after a crash.
 */
record GateFiles(LeaseGate gate) {

    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path NODE_UNIT = UNITS.resolve("understudy-node.service.d");
    private static final String WANTS = "Wants=";

    /**
     * systemd tests no condition before an automatic restart, so a command tests the gate too. It
     * also removes the mark of the last stop.
     */
    private static final String START =
            "[Service]\nExecCondition=+/bin/sh -c 'test -d %1$s && rm -f \"%1$s/stopped-$$0\"' %%n\n";

    /** Only a stop that somebody has asked for has a job. */
    private static final String STOP =
            "ExecStopPost=-+/bin/sh -c 'test -d %1$s && systemctl list-jobs --no-legend \"$$0\""
                    + " | grep -qE \" (stop|restart) \" && touch \"%1$s/stopped-$$0\"; true' %%n\n";

    private static final String ROLLBACK =
            """
            # Written by Understudy. A release that opens no gates must not find any.
            [Service]
            ExecStartPre=-/bin/rm -rf %1$s
            ExecStartPost=-/bin/sh -c 'test -d %1$s || sh %2$s/remove-gates'
            """
                    .formatted(LeaseGate.ROOT, NODE_UNIT);

    /** Returns whether systemd has to read its files again. */
    static boolean prepareRollback() throws IOException {
        try (InputStream script = GateFiles.class.getResourceAsStream("remove-gates")) {
            write(NODE_UNIT.resolve("remove-gates"), new String(script.readAllBytes(), UTF_8));
        }
        return write(NODE_UNIT.resolve("gates.conf"), ROLLBACK);
    }

    /**
     * Gates a service. Returns whether systemd has to read its files again.
     *
     * @param configured the names by which the instance has it: its own, or those of jobs
     * @param triggers the units that start it, which systemd then starts with it
     */
    boolean addService(String unit, List<String> configured, Collection<String> triggers)
            throws IOException {
        String wants =
                triggers.stream().map(one -> WANTS + one + "\n").collect(Collectors.joining());
        String commands = START + (configured.contains(unit) ? STOP : "");
        return write(
                dropIn(unit), header(configured) + wants + commands.formatted(gate.directory()));
    }

    /** Gates a socket or path unit. Returns whether systemd has to read its files again. */
    boolean addTrigger(String unit) throws IOException {
        return write(dropIn(unit), header(List.of(unit)));
    }

    private String header(List<String> configured) {
        return "# Understudy runs this unit only on the active node.\n"
                + configured.stream()
                        .map(name -> "# Protected: " + name + "\n")
                        .collect(Collectors.joining())
                + "[Unit]\n"
                + condition();
    }

    /** Returns the triggers with which a service was gated. */
    List<String> triggers(String unit) throws IOException {
        return Files.exists(dropIn(unit))
                ? Files.readAllLines(dropIn(unit)).stream()
                        .filter(line -> line.startsWith(WANTS))
                        .map(line -> line.substring(WANTS.length()))
                        .toList()
                : List.of();
    }

    /**
     * Returns whether the unit's last run was ended by a stop or restart that somebody asked for.
     */
    boolean wasStoppedOnRequest(String unit) {
        return Files.exists(gate.directory().resolve("stopped-" + unit));
    }

    /**
     * Returns false if the unit has the gate of another instance, as on the standby of two groups.
     */
    boolean owns(String unit) throws IOException {
        return !Files.exists(dropIn(unit))
                || new String(Files.readAllBytes(dropIn(unit)), UTF_8).contains(condition());
    }

    /** Leaves a unit alone that belongs to another instance by now. */
    void removeUnit(String unit) throws IOException {
        if (owns(unit) && Files.deleteIfExists(dropIn(unit))) {
            DurableFile.syncDirectory(dropIn(unit).getParent());
        }
    }

    private String condition() {
        return "ConditionPathExists=" + gate.directory() + "\n";
    }

    private static Path dropIn(String unit) {
        return UNITS.resolve(unit + ".d").resolve("understudy-gate.conf");
    }

    /** Returns whether the file has changed. */
    static boolean write(Path file, String text) throws IOException {
        return write(file, text.getBytes(UTF_8), DurableFile.READABLE);
    }

    /** Returns whether the file has changed. Several instances write the same ones. */
    static synchronized boolean write(Path file, byte[] content, Set<PosixFilePermission> mode)
            throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return false;
        }
        DurableFile.makeDirectories(file.getParent());
        DurableFile.replace(file, content, mode);
        return true;
    }
}
