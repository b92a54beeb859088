package io.understudy.aaa.radsec;

import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.os.files.DurableFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Binds each RadSec client's address to the names in its first certificate, across restarts. */
final class PinnedNames {

    private static final int MAX_CLIENTS = 20_000;

    private final Path file;
    private final Properties names = new Properties();

    PinnedNames(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            names.load(new ByteArrayInputStream(Files.readAllBytes(file)));
        }
    }

    /** Refuses a certificate that shares no name with the first one from its address. */
    synchronized void require(InetAddress client, List<String> presented) throws IOException {
        String address = client.getHostAddress();
        String pinned = names.getProperty(address);
        if (pinned == null && !presented.isEmpty() && names.size() < MAX_CLIENTS) {
            names.setProperty(address, String.join("\n", presented));
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            names.store(content, null);
            DurableFile.replace(file, content.toByteArray());
        } else if (pinned == null || pinned.lines().noneMatch(presented::contains)) {
            throw new SSLPeerUnverifiedException(
                    "its certificate is for %s, but its first one was for %s: list all clients in %s"
                            .formatted(
                                    presented,
                                    Objects.toString(pinned, "").lines().toList(),
                                    RadiusKeys.RADSEC_CLIENTS));
        }
    }
}
