package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.replica.CopyHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Counts, for each epoch, the rounds that changed the standby's tree. The sender counts before a
 * round ends and the receiver after it, so a sender with the lower count was set back.
 */
record DirectoryHistory(DirectoryState state) implements CopyHistory {
    private static final int MAX_EPOCHS = 100;
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,18}) (\\d{1,18})$");

    /** Adds to the count durably; 0 only notes the epoch. The caller holds the index lock. */
    void count(long epoch, long added) throws IOException {
        NavigableMap<Long, Long> rounds = read();
        if (added == 0 && rounds.containsKey(epoch)) {
            return;
        }
        rounds.merge(epoch, added, Long::sum);
        DurableFile.replace(
                state.rounds(),
                rounds.descendingMap().entrySet().stream()
                        .limit(MAX_EPOCHS)
                        .map(one -> one.getKey() + " " + one.getValue() + "\n")
                        .collect(Collectors.joining())
                        .getBytes(ISO_8859_1));
    }

    private NavigableMap<Long, Long> read() throws IOException {
        NavigableMap<Long, Long> rounds = new TreeMap<>();
        if (Files.exists(state.rounds())) {
            LINE.matcher(Files.readString(state.rounds(), ISO_8859_1))
                    .results()
                    .forEach(
                            line ->
                                    rounds.put(
                                            Long.valueOf(line.group(1)),
                                            Long.valueOf(line.group(2))));
        }
        return rounds;
    }

    /** The last round, if this node received it. */
    @Override
    public Optional<String> sharedPosition() throws IOException {
        Map.Entry<Long, Long> last = read().lastEntry();
        return last != null && last.getValue() > 0 && Files.exists(state.standbyMarker())
                ? Optional.of(last.getKey() + " " + last.getValue() + " " + state.origin())
                : Optional.empty();
    }

    /** A node that began to count after that epoch cannot tell. */
    @Override
    public boolean lacks(String position) throws IOException {
        String[] theirs = position.split(" ", 3);
        long epoch = Long.parseLong(theirs[0]);
        Map.Entry<Long, Long> own = read().floorEntry(epoch);
        return own != null
                && state.origin().equals(theirs[2])
                && (own.getKey() < epoch || own.getValue() < Long.parseLong(theirs[1]));
    }
}
