package io.understudy.aaa.tunnel;

import io.understudy.aaa.certificate.CertificateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** The content of the server's certificate file and key file at one moment. */
record ServerKeyPair(String certificate, String key) {

    /** Reads both files; one that cannot be read counts as empty. */
    static ServerKeyPair read(Path certificate, Path key) {
        return new ServerKeyPair(content(certificate), content(key));
    }

    /** Returns a file's bytes as characters; none if it cannot be read. */
    static String content(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? Files.readString(file, StandardCharsets.ISO_8859_1)
                    : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns whether FreeRADIUS can read certificates from this content. */
    static boolean hasCertificates(String content) {
        return firstCertificate(content).isPresent();
    }

    private static Optional<X509Certificate> firstCertificate(String content) {
        try {
            return content.contains("-----BEGIN")
                    ? Optional.of(CertificateFiles.certificates(bytes(content)).get(0))
                    : Optional.empty();
        } catch (IOException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    /** Returns whether FreeRADIUS can start with these, as far as Java can tell. */
    boolean isUsable() {
        Optional<X509Certificate> own = firstCertificate(certificate);
        if (own.isEmpty() || !key.contains("-----BEGIN")) {
            return false;
        }
        try {
            CertificateFiles.key(bytes(key), own.get());
            return true;
        } catch (CertificateFiles.UnsupportedKeyException e) {
            return true;
        } catch (IOException | GeneralSecurityException e) {
            return false;
        }
    }

    static byte[] bytes(String content) {
        return content.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Keeps the key out of logs. */
    @Override
    public String toString() {
        return "a certificate and a key";
    }
}
