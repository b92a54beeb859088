package io.understudy.storage.h2;

import io.understudy.core.copy.HostFacts;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.h2.engine.Constants;

/**
 * H2 databases that are files, open in the service's process with {@code AUTO_SERVER=TRUE} or
 * closed. The user is an administrator of the database. Safe for use by several threads.
 */
public final class H2Snapshots implements Snapshots {

    /** Work on files. */
    private interface Work<T> {
        T with(H2Files files) throws IOException, EngineException;
    }

    @Override
    public HostFacts.Engine facts(Access access) throws EngineException {
        return on(
                access,
                files -> {
                    boolean exists = Files.exists(files.live());
                    if (!exists && !Files.isDirectory(files.live().getParent())) {
                        throw H2Trouble.missing(files.live());
                    }
                    return exists
                            ? facts(access, files)
                            : engine(Constants.VERSION, 0, false, Map.of());
                });
    }

    @Override
    public boolean isEmpty(Access access) throws EngineException {
        return on(
                access,
                files -> {
                    Connection session = H2Sessions.shared(access, files.live());
                    return H2Sessions.asked(
                            files.live(), session, asked -> H2Sessions.tables(asked).isEmpty());
                });
    }

    @Override
    public Dump dump(Access access) throws EngineException {
        return dump(access, true);
    }

    @Override
    public Dump outline(Access access) throws EngineException {
        return dump(access, false);
    }

    private static Dump dump(Access access, boolean rows) throws EngineException {
        return on(
                access,
                files -> {
                    files.settle(access);
                    return new H2Dump(access, files.live(), rows);
                });
    }

    @Override
    public LoadingDump load(Access access, Beside into) throws EngineException {
        return on(
                access,
                files -> {
                    if (into == Beside.INCOMING && Files.exists(files.live())) {
                        H2Sessions.requireReadable(access, files.live());
                    }
                    // A new file: whoever still reads the old one is not disturbed.
                    Files.deleteIfExists(files.of(into));
                    return new H2Load(access, files, files.of(into));
                });
    }

    @Override
    public Map<String, Long> rows(Access access, Beside which) throws EngineException {
        return on(
                access,
                files -> {
                    Connection session = H2Sessions.alone(access, files.of(which));
                    return H2Sessions.asked(files.of(which), session, H2Sessions::rows);
                });
    }

    @Override
    public void swap(Access access, Consumer<String> ended) throws EngineException {
        on(
                access,
                files -> {
                    files.settle(access);
                    if (files.has(Beside.INCOMING)) {
                        files.bringIn(access, files.of(Beside.INCOMING));
                    } else if (!Files.exists(files.live())) {
                        throw H2Trouble.missing(files.live());
                    }
                    return true;
                });
    }

    @Override
    public void back(Access access, Consumer<String> ended) throws EngineException {
        on(
                access,
                files -> {
                    if (files.settle(access)) {
                        return true;
                    }
                    if (!files.has(Beside.PREVIOUS)) {
                        throw new EngineException(
                                Phrase.of("heard.copy-no-former", files.of(Beside.PREVIOUS)),
                                Phrase.of("heard.do-restore"));
                    }
                    Files.createLink(files.returning(), files.of(Beside.PREVIOUS));
                    files.bringIn(access, files.returning());
                    return true;
                });
    }

    @Override
    public boolean has(Access access, Beside which) throws EngineException {
        return on(access, files -> files.has(which));
    }

    @Override
    public void drop(Access access, Beside which) throws EngineException {
        on(
                access,
                files -> {
                    files.settle(access);
                    return Files.deleteIfExists(files.of(which));
                });
    }

    private static <T> T on(Access access, Work<T> work) throws EngineException {
        H2Files files = H2Files.of(access);
        try {
            return work.with(files);
        } catch (IOException e) {
            throw H2Trouble.of(files.live(), e);
        }
    }

    private static HostFacts.Engine engine(
            String version, long bytes, boolean exists, Map<String, String> traits) {
        return new HostFacts.Engine("H2", version, bytes, exists, null, traits, List.of());
    }

    /** The version is that of the service, if it has the database open. */
    private static HostFacts.Engine facts(Access access, H2Files files)
            throws EngineException, IOException {
        String settings =
                """
                SELECT lower(setting_name), setting_value FROM information_schema.settings
                WHERE setting_name IN ('COLLATION', 'MODE')
                """;
        long bytes = Files.size(files.live());
        return H2Sessions.asked(
                files.live(),
                H2Sessions.shared(access, files.live()),
                session -> {
                    Map<String, String> traits = new TreeMap<>();
                    Sql.rows(session, settings).forEach(row -> traits.put(row.get(0), row.get(1)));
                    String version = H2Sessions.version(session);
                    return engine(version, bytes, true, traits);
                });
    }
}
