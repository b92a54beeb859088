package io.understudy.storage.mirror;

import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.process.MirrorCommand;
import io.understudy.storage.mirror.process.MirrorMain;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The hashes of an image's chunks, a region at a time. A bound is the number of a region.
 *
 * @param process empty if it does not run
 */
record MirrorContents(Optional<MirrorProcess> process) implements Contents {

    private static final int HASH_DIGITS = 32;

    @Override
    public List<Table> tables() {
        return List.of(new Table("", MirrorConfiguration.NAME));
    }

    private static int region(String bound) {
        return bound.isEmpty() ? 0 : Integer.parseInt(bound);
    }

    private MirrorProcess running() throws DatabaseException {
        return process.filter(one -> one.status().isPresent())
                .orElseThrow(() -> new DatabaseException("mirror.stopped"));
    }

    private String ask(MirrorCommand command, Object argument) throws DatabaseException {
        try {
            return running().ask(MirrorReplica.ASK_LIMIT, command, argument);
        } catch (IOException e) {
            throw new DatabaseException(Phrase.cause(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DatabaseException("mirror.stopped");
        }
    }

    @Override
    public String next(Table table, String from) throws DatabaseException {
        int next = region(from) + 1;
        return next * Layout.STANDARD.region() < running().status().orElseThrow().size()
                ? Integer.toString(next)
                : "";
    }

    @Override
    public List<String> rows(Range range) throws DatabaseException {
        int region = region(range.from());
        String hashes = ask(MirrorCommand.HASHES, region);
        int chunks = Layout.STANDARD.chunksPerRegion();
        return IntStream.range(0, chunks)
                .mapToObj(
                        chunk ->
                                hashes.substring(chunk * HASH_DIGITS, (chunk + 1) * HASH_DIGITS)
                                        + " MiB "
                                        + (region * chunks + chunk))
                .toList();
    }

    @Override
    public StandbyProgress.Mark written() {
        return () -> Boolean.parseBoolean(ask(MirrorCommand.CONFIRM, MirrorMain.TICK.toMillis()));
    }

    @Override
    public void close() {}
}
