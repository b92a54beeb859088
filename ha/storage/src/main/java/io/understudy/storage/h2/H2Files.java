package io.understudy.storage.h2;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.sql.Connection;
import java.util.Optional;

/**
 * The files of a database and of those beside it. The live one gets its second name, as the
 * previous one, before another takes its first: there is a whole database under the live name at
 * every moment, and each step can be repeated.
 *
 * @param directory where they are
 * @param name of the live one
 */
record H2Files(Path directory, String name) {

    private static final int ATTEMPTS = 20;

    /** Returns the files of a database; no name leads out of the directory or into H2's options. */
    static H2Files of(Access access) throws EngineException {
        String name = access.database();
        Path directory = Path.of(access.host());
        if (name.isEmpty()
                || name.startsWith(".")
                || (name + access.host()).contains(";")
                || name.contains("/")
                || !directory.isAbsolute()) {
            throw new EngineException(
                    Phrase.of("heard.copy-h2-name", name, access.host()),
                    Phrase.of("heard.do-h2-name"));
        }
        try {
            H2Files files = new H2Files(directory, name);
            files.live();
            return files;
        } catch (InvalidPathException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-locale", name), Phrase.of("heard.do-locale"), e);
        }
    }

    Path live() {
        return file(name);
    }

    Path of(Beside which) {
        return file(which.of(name));
    }

    /** Returns the live one's second name, until it is the previous one. */
    private Path leaving() {
        return file(name + "_leaving");
    }

    /** Returns the previous one's second name, while it becomes live. */
    Path returning() {
        return file(name + "_returning");
    }

    private Path file(String stem) {
        return directory.resolve(stem + H2Sessions.SUFFIX);
    }

    boolean has(Beside which) throws IOException {
        Path file = of(which);
        // A swap that was cut leaves the live one with both names.
        return Files.exists(file) && !(which == Beside.PREVIOUS && same(file, live()));
    }

    /** Completes or takes back a way back that was cut; returns whether it was completed. */
    boolean settle(Access access) throws IOException, EngineException {
        if (!Files.exists(returning())) {
            return false;
        }
        if (same(returning(), of(Beside.PREVIOUS))) {
            Files.delete(returning());
            return false;
        }
        bringIn(access, returning());
        return true;
    }

    /**
     * Gives the live name to another file. Who has the live one open keeps it until that is shut
     * down right after, and finds the new one when it connects again.
     */
    void bringIn(Access access, Path next) throws IOException, EngineException {
        if (!Files.exists(live()) || H2Sessions.damaged(access, live())) {
            exchange(next);
            return;
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Connection> host = H2Sessions.host(access, live());
            if (host.isEmpty()) {
                // Open here, so that whoever comes now is a guest, and is sent away with the rest.
                host = H2Sessions.opened(access, live());
            }
            if (host.isPresent()) {
                exchange(next);
                H2Sessions.shutDown(live(), host.get());
                return;
            }
        }
        throw new EngineException(
                Phrase.of("heard.copy-restless", live()), Phrase.of("heard.do-stop-users"));
    }

    private void exchange(Path next) throws IOException {
        if (Files.exists(live()) && !same(live(), of(Beside.PREVIOUS))) {
            Files.deleteIfExists(leaving());
            Files.createLink(leaving(), live());
            replace(leaving(), of(Beside.PREVIOUS));
        }
        replace(next, live());
    }

    /** Gives a new file the owner and rights of the live one, or else of their directory. */
    void adopt(Path file) throws IOException {
        Path like = Files.exists(live()) ? live() : live().getParent();
        PosixFileAttributes wanted = Files.readAttributes(like, PosixFileAttributes.class);
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class);
        PosixFileAttributes now = view.readAttributes();
        if (!now.owner().equals(wanted.owner())) {
            view.setOwner(wanted.owner());
        }
        if (!now.group().equals(wanted.group())) {
            view.setGroup(wanted.group());
        }
        if (Files.isRegularFile(like)) {
            view.setPermissions(wanted.permissions());
        }
    }

    private static void replace(Path from, Path to) throws IOException {
        DurableFile.rename(from, to);
    }

    private static boolean same(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }
}
