package io.understudy.aaa.radsec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.pki.CertificateAuthority;
import io.understudy.pki.Pem;
import io.understudy.pki.PrivateKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renewal of the RadSec certificate, whose two files are never replaced at the same instant. */
class RadSecCertificatesTest {

    @TempDir private Path directory;
    private long writes;

    private Path write(String name, String text) throws IOException {
        return Files.setLastModifiedTime(
                Files.writeString(directory.resolve(name), text),
                FileTime.from(++writes, TimeUnit.DAYS));
    }

    @Test
    void aNewCertificateAppliesOnceItsKeyIsThere() throws Exception {
        CertificateAuthority old =
                CertificateAuthority.create("old", PrivateKeys.generate(), Instant.now());
        CertificateAuthority next =
                CertificateAuthority.create("next", PrivateKeys.generate(), Instant.now());
        Path pem = write("pem", "\ufeff" + Pem.encode(old.certificate()).replace("\n", "\r\n"));
        RadSecSettings settings =
                new RadSecSettings(
                        Optional.empty(),
                        pem,
                        write("key", Pem.encode(old.key())),
                        pem,
                        List.of(),
                        List.of());
        RadSecCertificates certificates = new RadSecCertificates(settings);
        SSLContext before = certificates.current();

        write("pem", Pem.encode(next.certificate()));
        assertEquals(before, certificates.current());
        String message =
                assertThrows(IOException.class, () -> new RadSecCertificates(settings))
                        .getMessage();
        assertTrue(message.matches("radsec.certificate-key-file.*another certificate.*"), message);

        write("key", Pem.encode(next.key()));
        assertNotEquals(before, certificates.current());
    }
}
