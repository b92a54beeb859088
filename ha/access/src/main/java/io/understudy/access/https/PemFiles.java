package io.understudy.access.https;

import io.understudy.os.files.DurableFile;
import io.understudy.pki.PemBlock;
import io.understudy.pki.X509Certificates;
import io.understudy.text.ShellWord;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** The certificates and keys in PEM files of any name and encoding, ordered by file name. */
record PemFiles(List<X509Certificate> certificates, List<Key> keys) {

    private static final long MAX_FILE_BYTES = 1 << 20;

    /**
     * A private key in DER.
     *
     * @param pkcs8 false for the traditional formats, PKCS #1 and SEC 1
     */
    record Key(Path file, boolean pkcs8, byte[] encoded) {}

    /**
     * Reads a directory.
     *
     * @throws IOException if a file is unusable; the message gives cause and remedy
     */
    static PemFiles read(Path directory) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        List<Key> keys = new ArrayList<>();
        List<Path> files;
        files =
                DurableFile.list(directory).stream()
                        .filter(Files::isRegularFile)
                        .filter(file -> !file.getFileName().toString().startsWith("."))
                        .toList();
        for (Path file : files) {
            if (Files.size(file) > MAX_FILE_BYTES) {
                throw new IOException(file + " is too large for a certificate: remove it");
            }
            String text = TextDecoder.lenient(Files.readAllBytes(file));
            if (!add(file, text, certificates, keys)) {
                throw new IOException(
                        ("%1$s has no line -----BEGIN ...-----: save it as PEM; for a .p12 or .pfx:"
                                        + " understudy access certificates install FILE, or openssl pkcs12 -nodes -in FILE -out %1$s.pem")
                                .formatted(file));
            }
        }
        return new PemFiles(certificates, keys);
    }

    /**
     * Reads uploaded text.
     *
     * @throws IOException as {@link #read(Path)}
     */
    static PemFiles of(String text) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        List<Key> keys = new ArrayList<>();
        add(Path.of("the text"), text, certificates, keys);
        return new PemFiles(certificates, keys);
    }

    /** Returns whether the text has any PEM block. */
    private static boolean add(
            Path file, String text, List<X509Certificate> certificates, List<Key> keys)
            throws IOException {
        List<PemBlock> blocks = PemBlock.findAll(text);
        for (PemBlock block : blocks) {
            add(file, block, certificates, keys);
        }
        return !blocks.isEmpty();
    }

    private static void add(
            Path file, PemBlock block, List<X509Certificate> certificates, List<Key> keys)
            throws IOException {
        String kind = block.label();
        if (block.isEncrypted()) {
            throw new IOException(
                    "the key in %1$s has a password, which cannot be entered at startup: install it with understudy access certificates install, or run openssl pkey -in %2$s -out %2$s.open, and remove the old one"
                            .formatted(file, ShellWord.of(file)));
        }
        byte[] encoded;
        try {
            encoded = block.der();
            if (kind.endsWith("CERTIFICATE")) {
                certificates.add(X509Certificates.read(encoded));
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException(
                    "a " + kind + " in " + file + " is damaged: copy the file again", e);
        }
        if (kind.endsWith("PRIVATE KEY")) {
            keys.add(new Key(file, kind.equals("PRIVATE KEY"), encoded));
        }
    }
}
