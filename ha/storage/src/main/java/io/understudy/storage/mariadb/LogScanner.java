package io.understudy.storage.mariadb;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Lists the complete transactions of log files through the server, which can decrypt it. */
final class LogScanner {

    private static final Duration READ_LIMIT = Duration.ofMinutes(1);

    /**
     * ER_ERROR_WHEN_EXECUTING_COMMAND: a crash has cut the last event, which was not acknowledged.
     */
    private static final int TORN_EVENT = 1220;

    private final Consumer<Transaction> consumer;
    private List<Gtid> initialState = List.of();
    private Optional<Transaction> open = Optional.empty();

    /** A transaction and where it begins; a standalone one has no commit event. */
    record Transaction(Gtid gtid, String file, long offset, boolean standalone) {}

    private LogScanner(Consumer<Transaction> consumer) {
        this.consumer = consumer;
    }

    /** Reads the files in order. Unlike a binary log, a relay log can end within a transaction. */
    static void scanRelayLogs(Connections own, List<Path> logs, Consumer<Transaction> consumer)
            throws SQLException {
        LogScanner scanner = new LogScanner(consumer);
        for (Path log : logs) {
            scanner.scan(own, "SHOW RELAYLOG EVENTS IN ", log.getFileName().toString());
        }
    }

    /** Returns the last GTID of each domain and server before the file. */
    static List<Gtid> scanBinaryLog(Connections own, String file, Consumer<Transaction> consumer)
            throws SQLException {
        LogScanner scanner = new LogScanner(consumer);
        scanner.scan(own, "SHOW BINLOG EVENTS IN ", file);
        return scanner.initialState;
    }

    private void scan(Connections own, String command, String file) throws SQLException {
        try {
            own.run(
                    READ_LIMIT,
                    connection -> {
                        try (Statement statement = connection.createStatement()) {
                            // One at a time, so that the rows before an error are seen.
                            statement.setFetchSize(1);
                            try (ResultSet events =
                                    statement.executeQuery(command + Connections.literal(file))) {
                                while (events.next()) {
                                    read(file, events);
                                }
                            }
                        }
                        return null;
                    });
        } catch (SQLException e) {
            if (e.getErrorCode() != TORN_EVENT || !e.getMessage().contains("Wrong offset")) {
                throw e;
            }
        }
    }

    private void read(String file, ResultSet event) throws SQLException {
        String type = event.getString("Event_type");
        String info = Objects.toString(event.getString("Info"), "");
        if (type.equals("Gtid_list")) {
            initialState = Gtid.findAll(info);
        } else if (type.equals("Gtid")) {
            Gtid gtid = Gtid.findAll(info.substring(info.lastIndexOf("GTID "))).get(0);
            open =
                    Optional.of(
                            new Transaction(
                                    gtid, file, event.getLong("Pos"), info.startsWith("GTID")));
        } else if (open.isPresent() && ends(open.get(), type, info)) {
            consumer.accept(open.get());
            open = Optional.empty();
        }
    }

    private static boolean ends(Transaction transaction, String type, String info) {
        return type.equals("Xid")
                || type.equals("XA_prepare")
                || (type.startsWith("Query")
                        && (transaction.standalone() || info.matches("COMMIT|ROLLBACK")));
    }
}
