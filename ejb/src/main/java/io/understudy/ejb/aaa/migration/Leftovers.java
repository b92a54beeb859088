package io.understudy.ejb.aaa.migration;

import io.understudy.aaa.migration.MigrationTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds what is stored but not in an upload, and removes what earlier imports brought of it. */
final class Leftovers {

    private static final int NAMES_SHOWN = 10_000;

    private final Names removed = new Names();
    private final Names kept = new Names();

    /** Counts names, and keeps the first ones. */
    static final class Names {
        private final List<String> first = new ArrayList<>();
        private int count;

        private void add(MigrationTable kind, List<String> names) {
            count += names.size();
            names.stream()
                    .limit(NAMES_SHOWN - first.size())
                    .forEach(name -> first.add(kind.label() + " " + name));
        }

        int count() {
            return count;
        }

        List<String> first() {
            return List.copyOf(first);
        }
    }

    /**
     * @param sources the kinds of source that were read; what came from others is left alone
     * @param removes false only to list
     */
    void find(
            MigrationRepository repository,
            Set<String> sources,
            ImportedNames uploaded,
            boolean removes)
            throws SQLException {
        OriginRepository origins = repository.origins();
        for (MigrationTable kind :
                List.of(
                        MigrationTable.NAS,
                        MigrationTable.GROUP,
                        MigrationTable.DEVICE_GROUP,
                        MigrationTable.USER,
                        MigrationTable.RADIPPOOL)) {
            origins.forEachGone(
                    kind,
                    sources,
                    uploaded,
                    names -> {
                        List<String[]> rows =
                                names.stream().map(name -> new String[] {name}).toList();
                        // Some may have been deleted here since.
                        removed.add(
                                kind,
                                kind == MigrationTable.RADIPPOOL
                                        ? names
                                        : repository.existing(kind, rows));
                        if (removes && !names.isEmpty()) {
                            repository.remove(kind, rows);
                            origins.forget(kind, names);
                        }
                    });
        }
        boolean database = sources.contains(MigrationTable.FROM_DATABASE);
        if (database || sources.contains(MigrationTable.FROM_CLIENTS)) {
            origins.forEachOther(
                    MigrationTable.NAS, uploaded, names -> kept.add(MigrationTable.NAS, names));
        }
        if (database || sources.contains(MigrationTable.FROM_USERS)) {
            origins.forEachOther(
                    MigrationTable.USER, uploaded, names -> kept.add(MigrationTable.USER, names));
        }
    }

    Names removed() {
        return removed;
    }

    Names kept() {
        return kept;
    }
}
