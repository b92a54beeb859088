package io.understudy.storage.data;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.core.view.SplitsView.SplitCopyState;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The copies on this node that lost a split. Each has a marker file with the split's ID, which
 * moves with it when it is set aside. Timelines cannot tell: both sides may have chosen the same
 * number.
 *
 * @param databases the directory of all instances' databases
 */
public record SplitCopies(Path databases) {

    private static final String MARKER = "understudy.split";

    /** Durably marks the stopped databases of an instance; idempotent. */
    public void mark(InstanceName instance, String id) throws IOException {
        for (CopyDirectory database : databasesIn(databases.resolve(instance.value()))) {
            if (database.exists()
                    && !database.isUntried()
                    && !isMarked(database)
                    && copiesOf(database, id).isEmpty()) {
                DurableFile.replace(
                        database.data().resolve(MARKER), id.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Returns the copies of an instance that lost this split. */
    public List<SplitCopy> list(InstanceName instance, String id) throws IOException {
        List<SplitCopy> copies = new ArrayList<>();
        for (CopyDirectory database : databasesIn(databases.resolve(instance.value()))) {
            String name = database.root().getFileName().toString();
            for (Path copy : copiesOf(database, id)) {
                boolean pending = copy.equals(database.data());
                copies.add(
                        new SplitCopy(
                                instance.value(),
                                name,
                                pending ? SplitCopyState.PENDING : SplitCopyState.SET_ASIDE,
                                pending ? null : SetAsideCopies.size(copy),
                                copy.toAbsolutePath().toString()));
            }
        }
        return copies;
    }

    /** Returns whether a server runs in a set-aside copy. */
    public boolean inUse(SplitCopy copy) throws IOException {
        return SetAsideCopies.inUse(Path.of(copy.path()));
    }

    /** Deletes a set-aside copy. */
    public void drop(SplitCopy copy) throws IOException {
        SetAsideCopies.drop(Path.of(copy.path()));
    }

    public static boolean isMarked(CopyDirectory database) {
        return Files.exists(database.data().resolve(MARKER));
    }

    /** For a copy that becomes the primary after all, because an operator accepted the loss. */
    public static void unmark(CopyDirectory database) throws IOException {
        if (Files.deleteIfExists(database.data().resolve(MARKER))) {
            DurableFile.syncDirectory(database.data());
        }
    }

    /**
     * Sets an instance's marked copies aside without replacing them, so that they can be exported
     * and dropped.
     */
    public static void setAsideMarked(Path instance) throws IOException {
        for (CopyDirectory database : databasesIn(instance)) {
            if (isMarked(database)) {
                database.setAside();
            }
        }
    }

    /** Looks at the live copy first, so that one that is renamed meanwhile is not missed. */
    private static List<Path> copiesOf(CopyDirectory database, String id) throws IOException {
        if (hasMarker(database.data(), id)) {
            return List.of(database.data());
        }
        List<Path> copies = new ArrayList<>();
        for (Path copy : database.setAsideCopies()) {
            if (hasMarker(copy, id)) {
                copies.add(copy);
            }
        }
        return copies;
    }

    private static boolean hasMarker(Path copy, String id) throws IOException {
        try {
            return Files.readString(copy.resolve(MARKER)).equals(id);
        } catch (NoSuchFileException unmarked) {
            return false;
        }
    }

    private static List<CopyDirectory> databasesIn(Path instance) throws IOException {
        List<CopyDirectory> all = new ArrayList<>();
        for (Path root : SetAsideCopies.directories(instance).stream().sorted().toList()) {
            all.add(CopyDirectory.in(root));
        }
        return all;
    }
}
