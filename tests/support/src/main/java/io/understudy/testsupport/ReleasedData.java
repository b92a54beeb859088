package io.understudy.testsupport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** What each release has stored, oldest first; see {@code tests/releases/README.md}. */
public enum ReleasedData {
    V0_1("f1b2fe9"),
    V0_3_FIRST("f6451c41"),
    V0_3("f481223b"),
    V1_0("7a257fb2"),
    V1_1("892288191");

    /** Of the cluster backups. */
    public static final String PASSPHRASE = "fixture passphrase";

    /** Of the administrator otto, and of the RADIUS user tina. */
    public static final String TOTP_SECRET = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP";

    private final String commit;

    ReleasedData(String commit) {
        this.commit = commit;
    }

    /** Returns whether this is that release or a later one. */
    public boolean since(ReleasedData first) {
        return compareTo(first) >= 0;
    }

    /** Unpacks the files into a directory, readable only by this user. */
    public void unpack(Path directory) throws IOException {
        try (ZipFile zip = open()) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                    continue;
                }
                Files.createDirectories(file.getParent());
                try (InputStream content = zip.getInputStream(entry)) {
                    Files.copy(content, file);
                }
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    /** Returns a clock that runs from the end of the recording, so that nothing has expired. */
    public Clock clock() throws IOException {
        try (ZipFile zip = open()) {
            Instant recorded = Instant.parse(zip.getComment());
            return Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), recorded));
        }
    }

    private ZipFile open() throws IOException {
        Path file = Path.of("tests/releases", commit + ".zip");
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.exists(at.resolve(file))) {
                return new ZipFile(at.resolve(file).toFile());
            }
        }
        throw new IOException(file + " is missing; run the test inside the checkout");
    }
}
