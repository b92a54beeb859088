package io.understudy.aaa.server;

import io.understudy.aaa.packet.AddressRange;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Devices that have sent a Message-Authenticator with an ordinary login. From then on they owe it:
 * one without it may be forged. They are kept in a file, as a start must not forget them.
 */
final class Signers {

    private static final System.Logger LOG = System.getLogger(Signers.class.getName());

    private final Path file;
    private final Set<InetAddress> known = ConcurrentHashMap.newKeySet();

    Signers(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                byte[] address = AddressRange.address(line);
                if (address.length > 0) {
                    known.add(InetAddress.getByAddress(address));
                }
            }
        }
    }

    boolean has(InetAddress address) {
        return known.contains(address);
    }

    void learn(InetAddress address) {
        if (known.add(address)) {
            try {
                Files.writeString(
                        file,
                        address.getHostAddress() + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "{0} cannot be written: {1}", file, e);
            }
        }
    }
}
