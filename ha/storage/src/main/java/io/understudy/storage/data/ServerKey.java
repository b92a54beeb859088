package io.understudy.storage.data;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.understudy.cluster.tls.CertificateWriter;
import io.understudy.core.node.NodeName;
import io.understudy.pki.Pem;
import io.understudy.pki.PrivateKeys;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;

/**
 * The key and the certificate by which a copy's server encrypts: made on this node, in one file, as
 * two that do not match would keep the server from starting. Nobody has to trust the certificate:
 * the replicator's password proves both ends, and that the same certificate was seen at both.
 */
public record ServerKey(CopyDirectory directory, NodeName node) {

    private static final String END = "-----END PRIVATE KEY-----\n";

    public Path file() {
        return directory.settings().resolve("tls.pem");
    }

    /** Makes the file unless there is a whole one. */
    public void keep() throws IOException {
        // A power cut can leave it empty.
        if (Files.exists(file()) && Files.readString(file(), US_ASCII).endsWith(END)) {
            return;
        }
        try {
            KeyPair keys = PrivateKeys.generate();
            String text =
                    Pem.encode(CertificateWriter.plain(node, keys)) + Pem.encode(keys.getPrivate());
            directory.replace(file(), text.getBytes(US_ASCII), "rw-------");
        } catch (GeneralSecurityException e) {
            throw new PhrasedIOException("storage.no-server-key", e);
        }
    }
}
