package io.understudy.ejb.aaa.migration;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.ejb.aaa.user.UserCapacity;
import io.understudy.ejb.imports.BulkImport;
import io.understudy.ejb.imports.ImportPhase;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.part.sheet.ByteSource;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * One import from FreeRADIUS. It validates the upload, compares it with the tables, and stores it.
 */
final class Migration implements BulkImport {

    private static final int NAMES_SHOWN = 20;
    private static final int MAX_SOURCES = 16;

    /** The limit for groups, clients and pool addresses together, whose names take memory. */
    private static final int MAX_OTHER_NAMES = 4_000_000;

    private final Optional<SealedSecrets> cipher;
    private final int maxUsers;
    private final boolean replace;
    private final Map<MigrationTable, Integer> uploaded = new EnumMap<>(MigrationTable.class);
    private final Map<MigrationTable, Integer> existing = new EnumMap<>(MigrationTable.class);
    private final List<String> existingNames = new ArrayList<>();
    private final Set<String> sources = new HashSet<>();
    private final Leftovers leftovers = new Leftovers();
    private ByteSource upload;
    private int total;
    private boolean stored;

    Migration(Optional<SealedSecrets> cipher, int maxUsers, boolean replace) {
        this.cipher = cipher;
        this.maxUsers = maxUsers;
        this.replace = replace;
    }

    @Override
    public void read(ByteSource source, ProgressListener progress) throws ServiceException {
        upload = source;
        total =
                MigrationReader.forEachChunk(
                        upload,
                        (table, rows, done) -> {
                            progress.advance(ImportPhase.READING, done, 0);
                            uploaded.merge(table, rows.size(), Integer::sum);
                            if (table == MigrationTable.SOURCE) {
                                rows.stream()
                                        .limit(MAX_SOURCES - sources.size())
                                        .forEach(row -> sources.add(row[0]));
                            }
                        });
    }

    @Override
    public void apply(Connection connection, boolean writes, ProgressListener progress)
            throws SQLException, ServiceException {
        MigrationRepository repository = new MigrationRepository(connection, cipher);
        compare(repository, progress);
        int added = count(MigrationTable.USER) - existing.getOrDefault(MigrationTable.USER, 0);
        if (added > 0) {
            UserCapacity.require(connection, added, maxUsers);
        }
        boolean replaces = !existingNames.isEmpty();
        if (writes && replaces && !replace) {
            throw new ServiceException(
                    Kind.NAME_TAKEN, "migration-exists", report().existing(), existingNames.get(0));
        }
        if (!sources.isEmpty()) {
            leftovers.find(repository, sources, uploadedNames(), writes && replace);
        }
        if (!writes) {
            return;
        }

        MigrationReader.forEachChunk(
                upload,
                (table, rows, done) -> {
                    progress.advance(ImportPhase.STORING, done, total);
                    repository.store(table, rows, replaces);
                });
        stored = true;
    }

    private ImportedNames uploadedNames() throws ServiceException {
        if (count(MigrationTable.ORIGIN) - maxUsers > MAX_OTHER_NAMES) {
            throw new ServiceException(Kind.MALFORMED_REQUEST, "migration-invalid", total);
        }
        LongStream.Builder names = LongStream.builder();
        MigrationReader.forEachChunk(
                upload,
                (table, rows, done) -> {
                    if (table == MigrationTable.ORIGIN) {
                        rows.forEach(row -> names.add(ImportedNames.fingerprint(row[0], row[1])));
                    }
                });
        return new ImportedNames(names.build());
    }

    private void compare(MigrationRepository repository, ProgressListener progress)
            throws SQLException, ServiceException {
        MigrationReader.forEachChunk(
                upload,
                (table, rows, done) -> {
                    progress.advance(ImportPhase.CHECKING, done, total);
                    List<String> names = repository.existing(table, rows);
                    existing.merge(table, names.size(), Integer::sum);
                    names.stream()
                            .limit(NAMES_SHOWN - existingNames.size())
                            .forEach(existingNames::add);
                });
    }

    MigrationReport report() {
        return new MigrationReport(
                stored,
                count(MigrationTable.USER),
                count(MigrationTable.GROUP),
                count(MigrationTable.NAS),
                count(MigrationTable.RADACCT),
                count(MigrationTable.RADIPPOOL),
                existing.values().stream().reduce(0, Integer::sum),
                List.copyOf(existingNames),
                leftovers.removed().count(),
                leftovers.removed().first(),
                leftovers.kept().count(),
                leftovers.kept().first());
    }

    private int count(MigrationTable table) {
        return uploaded.getOrDefault(table, 0);
    }
}
