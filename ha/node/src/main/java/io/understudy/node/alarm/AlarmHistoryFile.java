package io.understudy.node.alarm;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.alarm.AlarmHistory;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Keeps the alarms' history across a restart. For one thread at a time. */
public final class AlarmHistoryFile {

    private static final System.Logger LOG = System.getLogger(AlarmHistoryFile.class.getName());

    /** How often the file is written while the same alarms stay open. */
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

    private final Path file;
    private final LongSupplier nanos;
    private AlarmHistory saved = AlarmHistory.EMPTY;
    private long savedAt;

    public AlarmHistoryFile(Path data, LongSupplier nanos) {
        this.file = data.resolve("alarms.json");
        this.nanos = nanos;
        this.savedAt = nanos.getAsLong();
    }

    /** Returns the saved history; an empty one if the file is missing or damaged. */
    public AlarmHistory load() {
        try {
            if (Files.exists(file)) {
                AlarmHistory read = PeerJson.read(Files.readAllBytes(file), AlarmHistory.class);
                saved = Objects.requireNonNullElse(read, AlarmHistory.EMPTY);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} cannot be read ({1}): acknowledgements and silences are taken from the"
                            + " other node",
                    file,
                    e.getMessage());
        }
        return saved;
    }

    /** Writes the history if it has changed. */
    public void save(AlarmHistory history) throws IOException {
        boolean due =
                !history.notes().equals(saved.notes())
                        || !history.incidents().keySet().equals(saved.incidents().keySet())
                        || nanos.getAsLong() - savedAt >= REFRESH_INTERVAL.toNanos();
        if (due && !history.equals(saved)) {
            DurableFile.replace(file, PeerJson.write(history));
            saved = history;
            savedAt = nanos.getAsLong();
        }
    }
}
