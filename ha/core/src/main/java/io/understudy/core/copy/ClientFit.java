package io.understudy.core.copy;

import io.understudy.core.copy.HostFacts.Engine;
import io.understudy.core.copy.HostFacts.Program;
import java.util.Comparator;
import java.util.List;

/** Which versions of programs and engines get on with one another. */
public final class ClientFit {

    /**
     * From this version on, PostgreSQL's programs load with a setting that older servers refuse.
     */
    private static final int NEW_SETTINGS = 17;

    private ClientFit() {}

    /**
     * Returns whether a program of PostgreSQL does for a server: it is not older, and what it sets
     * when it loads is known there.
     *
     * @param program {@code pg_dump} or {@code pg_restore}
     * @param version of the program, the major one
     * @param server its major version
     */
    public static boolean fits(String program, int version, int server) {
        boolean known =
                program.equals("pg_dump") || version < NEW_SETTINGS || server >= NEW_SETTINGS;
        return version >= server && known;
    }

    /** Returns whether what a program sets when it loads is known to an engine. */
    static boolean loads(Program program, Engine engine) {
        if (program.version() == null || !engine.product().equalsIgnoreCase("PostgreSQL")) {
            return true;
        }
        int version = major(program.version());
        int server = major(engine.version());
        return version < server || fits(program.name(), version, server);
    }

    /**
     * Returns the version that an engine is served with: the nearest that fits; without one the
     * newest.
     *
     * @param newestFirst what was found of one program, at least one
     */
    public static Program best(List<Program> newestFirst, Engine engine) {
        Program newest = newestFirst.get(0);
        if (newest.version() == null || !engine.product().equalsIgnoreCase("PostgreSQL")) {
            return newest;
        }
        int server = major(engine.version());
        return newestFirst.stream()
                .filter(p -> fits(p.name(), major(p.version()), server))
                .min(Comparator.comparing(p -> major(p.version())))
                .orElse(newest);
    }

    /** Returns whether two versions of H2 open the files of one another. */
    public static boolean sharesFiles(String one, String other) {
        return EngineVersion.of("H2", one).major().equals(EngineVersion.of("H2", other).major());
    }

    private static int major(String version) {
        String major = EngineVersion.of("PostgreSQL", version).major();
        return major.matches("[0-9]{1,9}") ? Integer.parseInt(major) : 0;
    }
}
