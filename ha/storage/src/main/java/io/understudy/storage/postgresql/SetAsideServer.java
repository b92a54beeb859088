package io.understudy.storage.postgresql;

import io.understudy.host.child.Children;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Launch;
import io.understudy.host.process.LogFile;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Opens a set-aside copy for reading. */
final class SetAsideServer {
    private SetAsideServer() {}

    static TemporaryServer start(
            DatabasePlace place,
            CopyDirectory directory,
            PostgresBinaries binaries,
            Children children,
            Path copy)
            throws IOException, InterruptedException {
        String key = "set-aside." + place.name();
        children.endLeftover(place.instance(), key);
        if (SetAsideCopies.inUse(copy)) {
            throw new PhrasedIOException("storage.server-running-in", copy);
        }
        Files.deleteIfExists(copy.resolve("postmaster.pid"));
        Path log = place.log().resolveSibling("set-aside-" + place.log().getFileName());
        LogFile.rotate(log);
        // The operator's settings are left out.
        List<String> settings =
                List.of(
                        "config_file="
                                + write(
                                        directory,
                                        "set-aside.conf",
                                        "default_transaction_read_only = on"),
                        "hba_file="
                                + write(
                                        directory,
                                        "set-aside-hba.conf",
                                        "host all "
                                                + DatabasePlace.SUPERUSER
                                                + " samehost scram-sha-256"),
                        "recovery_init_sync_method=syncfs");
        return TemporaryServer.start(
                        binaries,
                        copy,
                        RestoredCopy.freePort(0),
                        settings,
                        command ->
                                children.start(
                                        place.instance(),
                                        key,
                                        new Launch(
                                                key,
                                                command,
                                                Map.of("LC_ALL", "C"),
                                                false,
                                                Path.of("/"),
                                                log,
                                                directory.account()),
                                        ChildKind.BOUND))
                .orElseThrow(() -> new PhrasedIOException("storage.does-not-start-in", copy, log));
    }

    private static Path write(CopyDirectory directory, String name, String line)
            throws IOException {
        Path file = directory.settings().resolve(name);
        directory.replace(file, (line + "\n").getBytes(StandardCharsets.UTF_8), "rw-r--r--");
        return file;
    }
}
