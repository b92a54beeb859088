package io.understudy.storage.postgresql.snapshot;

import io.understudy.core.copy.ClientFit;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.ClientPrograms;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The host's client programs of PostgreSQL, and how they are told where to connect. */
final class PostgresClients {

    private final ProgramSearch places;

    PostgresClients(ProgramSearch places) {
        this.places = places;
    }

    /** How a program is told on its command line where {@link #environment} leads. */
    static final String TARGET = "service=" + PostgresSessions.APPLICATION;

    /**
     * Returns the program that fits a server best: of its own major version, else the next newer
     * one. An older one refuses the server.
     */
    Path program(String name, int major) throws EngineException {
        Path best = null;
        int nearest = Integer.MAX_VALUE;
        int tooNew = 0;
        for (Path candidate : places.all(name)) {
            int version =
                    ClientPrograms.ask(candidate).map(ClientPrograms.Installed::major).orElse(-1);
            boolean fits = ClientFit.fits(name, version, major);
            tooNew = version > major && !fits ? version : tooNew;
            if (fits && version < nearest) {
                nearest = version;
                best = candidate;
            }
            if (version == major) {
                break;
            }
        }
        if (best == null) {
            throw new EngineException(
                    tooNew == 0
                            ? Phrase.of("heard.copy-no-client", name, major)
                            : Phrase.of("heard.copy-newer-client", name, major, tooNew),
                    Phrase.of("heard.do-package", "postgresql-client-" + major));
        }
        return best;
    }

    /**
     * Returns the environment that leads a program to the server.
     *
     * @param database to which database there
     * @param options settings of its session
     */
    static Map<String, String> environment(
            Access access, String database, String options, Scratch scratch)
            throws EngineException {
        Map<String, String> environment = new HashMap<>();
        environment.put("PGHOST", access.host());
        environment.put("PGPORT", Integer.toString(access.port()));
        // In a file, as names may have letters that this process could not hand on.
        Path service =
                scratch.secret(
                        "service",
                        "[%s]\ndbname=%s\nuser=%s\n"
                                .formatted(PostgresSessions.APPLICATION, database, access.user()));
        environment.put("PGSERVICEFILE", service.toString());
        environment.put("PGSERVICE", PostgresSessions.APPLICATION);
        environment.put("PGSSLMODE", PostgresSessions.sslMode(access));
        environment.put("PGGSSENCMODE", "disable");
        environment.put("PGAPPNAME", PostgresSessions.APPLICATION);
        environment.put("PGCONNECT_TIMEOUT", "60");
        environment.put("PGOPTIONS", options);
        String password = access.password().replace("\\", "\\\\").replace(":", "\\:");
        Path file = scratch.secret("pgpass", "*:*:*:*:" + password + "\n");
        environment.put("PGPASSFILE", file.toString());
        return environment;
    }
}
