package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.lease.Epoch;
import io.understudy.storage.data.CopyDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records in a copy the epoch in which it was the primary, until it follows again. It is not
 * synced: a missing or older record only makes a set-aside copy permanent.
 */
record PrimaryMarker(CopyDirectory directory) {

    static final String FILE = "understudy.primary";

    private Path file() {
        return directory.data().resolve(FILE);
    }

    void write(Epoch epoch) throws IOException {
        directory.replace(file(), Long.toString(epoch.value()).getBytes(UTF_8), "rw-------");
    }

    void delete() throws IOException {
        Files.deleteIfExists(file());
    }

    Optional<Epoch> read() throws IOException {
        String text = Files.exists(file()) ? new String(Files.readAllBytes(file()), UTF_8) : "";
        return text.matches("\\d{1,18}")
                ? Optional.of(new Epoch(Long.parseLong(text)))
                : Optional.empty();
    }
}
