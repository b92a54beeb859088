package io.understudy.backup.restore;

import io.understudy.backup.archive.ArchiveContent;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.directory.BackupInput;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives a restore all that a repository can return. Each store comes from the archive that leads
 * furthest, and what is damaged there from earlier ones. What is not restored as it was is listed.
 */
public final class RestoreSource implements ArchiveContent {
    private static final int MAX_LOSSES = 200;

    /** Each needs a key to be derived, and may need downloads. */
    private static final int MAX_ARCHIVES = 10;

    private final Archives archives;
    private final List<Phrase> losses = new ArrayList<>();
    private final Map<ArchiveName, ArchiveReader> readers = new HashMap<>();
    private final Map<Store, RestorePoint> chosen = new HashMap<>();
    private final Set<ArchiveName> unreadable = new HashSet<>();
    private RestorePoint main;
    private BackupManifest manifest;

    /**
     * The archives to choose from.
     *
     * @param index of one cluster, with only these archives
     * @param until empty for the newest data
     * @param opener opens one of them
     */
    public record Archives(
            Repository repository,
            RepositoryIndex index,
            Optional<Instant> until,
            Passphrase passphrase,
            Opener opener) {}

    /** Opens an archive. */
    public interface Opener {
        ArchiveReader open(ArchiveName archive) throws IOException;
    }

    /** Chooses among some archives. */
    public interface Choice {
        RestorePoint among(Predicate<ArchiveName> archives) throws BackupException;
    }

    /**
     * @param choice gives the archive whose settings are restored
     */
    public RestoreSource(Archives archives, Choice choice) throws IOException {
        this.archives = archives;
        IOException first = null;
        while (manifest == null) {
            try {
                main = choice.among(one -> !unreadable.contains(one));
            } catch (BackupException none) {
                throw first == null ? none : first;
            }
            try {
                manifest = completed(confirmed(main.archive()).manifest());
            } catch (BackupException e) {
                if (!e.isDamage() || unreadable.size() >= MAX_ARCHIVES) {
                    throw e;
                }
                first = first == null ? e : first;
                unreadable.add(main.archive());
                // The backup of an upload that was cut has never succeeded.
                if (!archives.index().unconfirmed().contains(main.archive())) {
                    report(Phrase.of("backup.lost-archive", main.archive(), e.phrase()));
                }
            }
        }
    }

    private ArchiveReader confirmed(ArchiveName archive) throws IOException {
        if (archives.index().unconfirmed().contains(archive)) {
            try (ArchiveReader whole = archives.opener().open(archive)) {
                whole.skipAll();
            }
        }
        return reader(archive, Optional.empty());
    }

    /** 1.1.0 left out a store whose node did not answer. */
    private static BackupManifest completed(BackupManifest found) {
        List<Store> stores = new ArrayList<>(found.databases());
        found.warnings().stream()
                .filter(warning -> warning.key().equals("backup.without-store"))
                .map(warning -> warning.values().get(0).toString().split("/", 2))
                .forEach(parts -> stores.add(new Store(parts[0], parts[1])));
        return new BackupManifest(
                found.id(),
                found.created(),
                found.version(),
                found.postgresqlMajor(),
                found.secret(),
                found.hosts(),
                found.documents(),
                found.epochs(),
                stores,
                found.warnings());
    }

    private ArchiveReader reader(ArchiveName archive, Optional<Store> next) throws IOException {
        ArchiveReader open = readers.get(archive);
        if (open == null || next.filter(store -> !open.isAhead(store)).isPresent()) {
            forget(archive);
            readers.put(archive, archives.opener().open(archive));
        }
        return readers.get(archive);
    }

    private void forget(ArchiveName archive) {
        Optional.ofNullable(readers.remove(archive)).ifPresent(ResourceStack::closeQuietly);
    }

    @Override
    public BackupManifest manifest() {
        return manifest;
    }

    /** Returns the archive whose settings are restored. */
    public ArchiveName archive() {
        return main.archive();
    }

    /** Returns from where a store is restored, or will be if that can be read. */
    public RestorePoint pointOf(Store store) {
        return chosen.computeIfAbsent(store, any -> points(store).get(0));
    }

    public SavedLog logs() {
        return new SavedLog(
                archives.repository(),
                this::pointOf,
                archives.passphrase(),
                Optional.of(this::report));
    }

    /** Returns what has not been restored as it was, so far. */
    public List<Phrase> losses() {
        return List.copyOf(losses);
    }

    private void report(Phrase loss) {
        if (losses.size() < MAX_LOSSES) {
            losses.add(loss);
        } else if (losses.size() == MAX_LOSSES) {
            losses.add(Phrase.of("backup.lost-more"));
        }
    }

    /** Returns the ways to restore a store, the best first. */
    private List<RestorePoint> points(Store store) {
        List<ArchiveName> left = new ArrayList<>(archives.index().newest());
        left.removeIf(
                one ->
                        ArchiveName.ORDER.compare(one, main.archive()) > 0
                                || (!one.equals(main.archive())
                                        && archives.index().unconfirmed().contains(one)));
        RestorePoint best =
                archives.until().isPresent()
                        ? main
                        : RestorePoint.best(
                                archives.index(), left, store::equals, Optional.empty());
        left.remove(best.archive());
        return Stream.concat(
                        Stream.of(best),
                        left.stream()
                                .limit(MAX_ARCHIVES - 1)
                                .map(
                                        one ->
                                                RestorePoint.best(
                                                        archives.index(),
                                                        List.of(one),
                                                        store::equals,
                                                        archives.until())))
                .toList();
    }

    /** Authenticates all that a restore would read first. */
    public void verify() throws IOException {
        reader(main.archive(), Optional.empty()).verify();
        for (Store store : manifest.databases()) {
            RestorePoint point = pointOf(store);
            if (!point.archive().equals(main.archive())) {
                StorageEngines.checkBackup(reader(point.archive(), Optional.of(store)).open(store));
            }
            new SavedLog(archives.repository(), point, archives.passphrase()).verify(store);
        }
    }

    @Override
    public void read(ArchiveReader.Visitor visitor) throws IOException {
        List<BackupException> failures = new ArrayList<>();
        for (Store store : manifest.databases()) {
            Optional<BackupException> failure = hand(store, visitor);
            failure.ifPresent(failures::add);
            failure.ifPresent(e -> report(Phrase.of("backup.lost-store", store, e.phrase())));
        }
        // As for an archive that was copied without its packs. The host stays free for another try.
        if (!failures.isEmpty() && failures.size() == manifest.databases().size()) {
            throw failures.get(0);
        }
        try {
            reader(main.archive(), Optional.empty()).readLogs(visitor);
        } catch (BackupException e) {
            // Without stores, nothing else would be restored.
            if (!e.isDamage() || manifest.databases().isEmpty()) {
                throw e;
            }
            report(
                    Phrase.of(
                            "backup.lost-store",
                            BackupManifest.EVENTS + ", " + BackupManifest.AUDIT,
                            e.phrase()));
        }
    }

    /** Hands one store to a visitor. */
    public void readOnly(Store store, ArchiveReader.Visitor visitor) throws IOException {
        Optional<BackupException> failure = hand(store, visitor);
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Returns why no archive could give the store; empty if the visitor has it. */
    private Optional<BackupException> hand(Store store, ArchiveReader.Visitor visitor)
            throws IOException {
        List<RestorePoint> points = points(store);
        List<BackupException> failures = new ArrayList<>();
        for (Optional<Input> next = open(store, points, 0, failures);
                next.isPresent();
                next = open(store, points, next.get().place + 1, failures)) {
            Input input = next.get();
            RestorePoint point = points.get(input.place);
            chosen.put(store, point);
            try {
                visitor.store(store, input);
            } catch (IOException e) {
                if (input.damage == null) {
                    throw e;
                }
                failures.add(input.damage);
                continue;
            }
            if (!failures.isEmpty()
                    && (!point.logs().containsKey(store)
                            || !point.timeOf(store).equals(points.get(0).timeOf(store)))) {
                report(
                        Phrase.of(
                                "backup.lost-newest",
                                store,
                                point.timeOf(store),
                                failures.get(0).phrase()));
            }
            return Optional.empty();
        }
        return Optional.of(failures.get(0));
    }

    /**
     * Opens a store in the first archive from a place on that has it, and adds why others do not.
     */
    private Optional<Input> open(
            Store store, List<RestorePoint> points, int from, List<BackupException> failures)
            throws IOException {
        for (int place = from; place < points.size(); place++) {
            ArchiveName archive = points.get(place).archive();
            try {
                ArchiveReader reader = reader(archive, Optional.of(store));
                if (reader.manifest().databases().contains(store)) {
                    return Optional.of(new Input(reader.open(store), store, points, place));
                }
                failures.add(
                        new BackupException(
                                Phrase.of("backup.not-in-archive", store, archive),
                                Phrase.of("backup.see-list")));
            } catch (BackupException e) {
                if (!e.isDamage() && !e.isWrongPassphrase()) {
                    throw e;
                }
                failures.add(e);
            }
        }
        return Optional.empty();
    }

    /** A store's content in one archive. */
    private final class Input extends BackupInput {
        private final Store store;
        private final List<RestorePoint> points;
        private final int place;
        private Optional<Input> earlier = Optional.empty();
        private BackupException damage;

        Input(InputStream content, Store store, List<RestorePoint> points, int place) {
            super(content);
            this.store = store;
            this.points = points;
            this.place = place;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                return in.read(bytes, offset, length);
            } catch (IOException e) {
                if (ArchiveReader.classified(e) instanceof BackupException known
                        && known.isDamage()) {
                    damage = known;
                    throw known;
                }
                throw e;
            }
        }

        @Override
        protected void requireDamage(IOException failure) throws IOException {
            if (!failure.equals(damage)) {
                throw failure;
            }
        }

        @Override
        protected Optional<BackupInput> earlier() throws IOException {
            if (earlier.flatMap(Input::seekable).isEmpty()) {
                earlier = open(store, points, place + 1, new ArrayList<>());
            }
            return earlier.map(BackupInput.class::cast);
        }

        @Override
        protected void report(Phrase loss) {
            RestoreSource.this.report(loss);
        }

        @Override
        public String toString() {
            return points.get(place).archive().toString();
        }
    }

    @Override
    public void close() {
        List.copyOf(readers.keySet()).forEach(this::forget);
    }
}
