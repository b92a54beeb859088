package io.understudy.systemtests.copy;

import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** How a database is copied by hand with PostgreSQL's own programs. */
enum PlainWay {
    /** {@code pg_dump -Fc}, copy the file, {@code pg_restore}. */
    CUSTOM("pg_dump -Fc, copy, pg_restore"),

    /** {@code pg_dump -Fd -j2}, a tar stream, {@code pg_restore -j2}. */
    DIRECTORY("pg_dump -Fd -j2, tar, pg_restore -j2"),

    /** {@code pg_dump | psql}: nothing is kept that could be restored again. */
    PIPE("pg_dump, psql");

    private final String words;

    PlainWay(String words) {
        this.words = words;
    }

    /** Returns what it does. */
    String words() {
        return words;
    }

    /** Returns the name of its copy on the standby's server. */
    String target(DataSet data) {
        return data.database() + "_" + name().toLowerCase(Locale.ROOT);
    }

    /**
     * Copies into an empty database.
     *
     * @param home where the home node may write, {@code standby} where the other may
     */
    void copy(DataSet data, EnginePair pair, String user, Path home, Path standby)
            throws IOException {
        EngineClients programs = new EngineClients(pair, user);
        Path dump = home.resolve("dump");
        Path copy = standby.resolve("dump");
        String target = "--dbname=" + target(data);
        switch (this) {
            case CUSTOM -> {
                EngineClients.pipe(
                        programs.at(
                                Layout.ALPHA,
                                "pg_dump",
                                "--format=custom",
                                "--file=" + dump,
                                data.database()));
                Files.copy(dump, copy);
                EngineClients.pipe(programs.at(Layout.BETA, "pg_restore", target, copy.toString()));
            }
            case DIRECTORY -> {
                EngineClients.pipe(
                        programs.at(
                                Layout.ALPHA,
                                "pg_dump",
                                "--format=directory",
                                "--jobs=2",
                                "--file=" + dump,
                                data.database()));
                EngineClients.pipe(
                        new ProcessBuilder("tar", "-C", home.toString(), "-c", "dump"),
                        new ProcessBuilder("tar", "-C", standby.toString(), "-x"));
                EngineClients.pipe(
                        programs.at(
                                Layout.BETA, "pg_restore", "--jobs=2", target, copy.toString()));
            }
            case PIPE ->
                    EngineClients.pipe(
                            programs.at(Layout.ALPHA, "pg_dump", data.database()),
                            programs.at(
                                    Layout.BETA,
                                    "psql",
                                    "--no-psqlrc",
                                    "--quiet",
                                    "--set=ON_ERROR_STOP=1",
                                    target));
        }
    }
}
