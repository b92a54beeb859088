package io.understudy.storage.h2;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import org.h2.engine.Constants;

/**
 * A database as the script that H2 makes of it, from one snapshot. Not its online backup: what H2
 * 2.2.224 makes of a backup that is opened, closed and opened again within 45 seconds is damaged
 * (h2database issue 2752).
 */
final class H2Dump implements Dump {

    /** The last line: a script that was cut between two commands looks whole without it. */
    static final String END = "-- end of the dump\n";

    private final Path file;
    private final Connection session;
    private final Map<String, Long> rows;
    private final Script content;

    /**
     * Begins one.
     *
     * @param whole whether the rows are dumped and counted
     */
    H2Dump(Access access, Path file, boolean whole) throws EngineException {
        this.file = file;
        this.session = H2Sessions.shared(access, file);
        try {
            session.setAutoCommit(false);
            session.setTransactionIsolation(Constants.TRANSACTION_SNAPSHOT);
            this.rows = whole ? H2Sessions.rows(session) : Map.of();
            String script = whole ? "SCRIPT" : "SCRIPT NODATA";
            this.content = new Script(session.createStatement().executeQuery(script));
        } catch (SQLException e) {
            H2Sessions.close(file, session);
            throw H2Trouble.of(file, e);
        }
    }

    @Override
    public InputStream content() {
        return content;
    }

    @Override
    public Map<String, Long> finish() throws EngineException {
        if (content.failure != null) {
            throw H2Trouble.of(file, content.failure);
        }
        return rows;
    }

    @Override
    public void close() {
        H2Sessions.close(file, session);
    }

    /** The rows of a script, one command each, as text. */
    private static final class Script extends InputStream {

        private final ResultSet commands;
        private byte[] line = new byte[0];
        private int next;
        private boolean ended;
        private SQLException failure;

        Script(ResultSet commands) {
            this.commands = commands;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (next == line.length && !advance()) {
                return -1;
            }
            int count = Math.min(length, line.length - next);
            System.arraycopy(line, next, bytes, offset, count);
            next += count;
            return count;
        }

        private boolean advance() throws IOException {
            if (ended) {
                return false;
            }
            try {
                ended = !commands.next();
                String text = ended ? END : commands.getString(1) + "\n";
                line = text.getBytes(StandardCharsets.UTF_8);
                next = 0;
                return true;
            } catch (SQLException e) {
                failure = e;
                throw new IOException("H2 ended the dump", e);
            }
        }
    }
}
