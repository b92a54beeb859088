package io.understudy.access.https;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.pki.Pem;
import io.understudy.pki.X509Certificates;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** This node's certificates and keys in {@code DATA/access}, readable only by their owner. */
final class HttpsFiles {

    /** The format requires a password. It is no secret: file permissions protect the key. */
    private static final char[] PASSWORD = "changeit".toCharArray();

    private static final System.Logger LOG = System.getLogger(HttpsFiles.class.getName());
    private static final String TYPE = "PKCS12";
    private static final String ALIAS = "https";

    private final Path directory;

    HttpsFiles(Path data) {
        this.directory = data.resolve("access");
    }

    /** Returns the directory for a custom certificate. */
    Path own() {
        return directory.resolve("own");
    }

    /** Returns whether that directory has any file. */
    boolean hasOwn() {
        try (Stream<Path> all = Files.list(own())) {
            return all.findAny().isPresent();
        } catch (IOException none) {
            return false;
        }
    }

    /**
     * Replaces the custom certificate and key. The previous files are kept until the next change.
     *
     * @param pem empty to remove them
     */
    void own(Optional<byte[]> pem) throws IOException {
        Path fresh = directory.resolve("own.new");
        DurableFile.removeTree(fresh);
        if (pem.isPresent()) {
            Files.createDirectories(directory);
            Files.createDirectory(fresh, PrivateFiles.NEW_DIRECTORY);
            write(fresh.resolve("installed.pem"), pem.get());
        }
        if (Files.exists(own())) {
            Path before = directory.resolve("own.before");
            DurableFile.removeTree(before);
            DurableFile.swap(own(), before);
        }
        if (pem.isPresent()) {
            DurableFile.swap(fresh, own());
        }
        if (Files.isDirectory(directory)) {
            DurableFile.syncDirectory(directory);
        }
    }

    /** Returns whether a chain was not issued by the cluster's CA. */
    boolean isOwn(List<X509Certificate> chain) {
        return chain.size() != 2 || !authority().equals(Optional.of(chain.get(1)));
    }

    /** Deletes the key store, so that a new certificate is issued. The listener stays open. */
    void forget() throws IOException {
        Files.deleteIfExists(keyStore());
    }

    /** Returns the key store that the app server reads. */
    Path keyStore() {
        return directory.resolve("https.p12");
    }

    /** Returns the chain of certificates in the key store, the node's first; empty: none. */
    List<X509Certificate> chain() throws IOException {
        if (!DurableFile.hasContent(keyStore())) {
            return List.of();
        }
        try {
            KeyStore store = KeyStore.getInstance(TYPE);
            store.load(new ByteArrayInputStream(Files.readAllBytes(keyStore())), PASSWORD);
            Certificate[] chain = store.getCertificateChain(ALIAS);
            return chain == null
                    ? List.of()
                    : Arrays.stream(chain).map(X509Certificate.class::cast).toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Replaces the key store. */
    void keep(PrivateKey key, List<X509Certificate> chain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            KeyStore store = KeyStore.getInstance(TYPE);
            store.load(null, PASSWORD);
            store.setKeyEntry(ALIAS, key, PASSWORD, chain.toArray(Certificate[]::new));
            store.store(bytes, PASSWORD);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        write("https.p12", bytes.toByteArray());
    }

    /** Exports the CA certificate if it has changed. */
    void authority(X509Certificate certificate) throws IOException, GeneralSecurityException {
        // Compares certificates instead of PEM, so that a restart need not load Bouncy Castle.
        if (!authority().equals(Optional.of(certificate))) {
            write("authority.pem", Pem.encode(certificate).getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Returns the exported CA certificate; empty if there is none. */
    Optional<X509Certificate> authority() {
        Path file = directory.resolve("authority.pem");
        try {
            return Optional.of(X509Certificates.read(Files.readAllBytes(file)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException | GeneralSecurityException e) {
            LOG.log(System.Logger.Level.WARNING, "The CA cannot be read: " + file, e);
            return Optional.empty();
        }
    }

    /** Returns the local copy of the CA and its key; empty if there is none. */
    Optional<ConsoleAuthority> ownAuthority() throws GeneralSecurityException, IOException {
        Optional<X509Certificate> certificate = authority();
        Optional<byte[]> key = authorityKey();
        return certificate.isPresent() && key.isPresent()
                ? Optional.of(ConsoleAuthority.of(certificate.get(), key.get()))
                : Optional.empty();
    }

    /** Returns the local copy of the CA key, which survives a change of the cluster secret. */
    Optional<byte[]> authorityKey() throws IOException {
        try {
            return Optional.of(Files.readAllBytes(directory.resolve("authority.key")))
                    .filter(key -> key.length > 0);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Stores the CA key if it has changed. */
    void authorityKey(PrivateKey key) throws IOException {
        byte[] encoded = key.getEncoded();
        if (!authorityKey().filter(kept -> Arrays.equals(kept, encoded)).isPresent()) {
            write("authority.key", encoded);
        }
    }

    private void write(String name, byte[] content) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(directory, PrivateFiles.NEW_DIRECTORY);
        }
        write(directory.resolve(name), content);
    }

    private static void write(Path file, byte[] content) throws IOException {
        // Permissions are set before any content is written.
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        Files.createFile(fresh, PrivateFiles.NEW_FILE);
        DurableFile.replace(file, content);
    }
}
