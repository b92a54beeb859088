package io.understudy.web.https;

import io.understudy.access.api.Certificates;
import io.understudy.core.view.CertificateView;
import io.understudy.core.view.InstalledView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/** Certificates of two nodes, of which the second one is about to end. */
public final class FakeCertificates implements Certificates {

    private static final String SHA256 = "3F:9A:" + "B2:".repeat(29) + "01";

    /** The certificate that was installed; null: none. */
    public volatile String installed;

    /** The last upload, installed or not. */
    public volatile Upload received;

    /** How often new ones were made. */
    public volatile int renewed;

    @Override
    public List<CertificateView> certificates() {
        return List.of(certificate("alpha", 263), certificate("beta", 12));
    }

    private CertificateView certificate(String node, long days) {
        return new CertificateView(
                node,
                List.of("alpha", "beta", "localhost", "10.77.0.1", "10.77.0.2", "10.77.0.100"),
                installed == null ? "CN=Understudy campus" : "CN=Site CA",
                SHA256,
                "2025-12-30T00:00:00Z",
                "2027-01-31T00:00:00Z",
                days,
                installed != null,
                SHA256,
                null);
    }

    @Override
    public InstalledView install(Upload upload) throws RefusedException {
        received = upload;
        String pem = upload.pem();
        if (upload.pkcs12().isEmpty() && !pem.contains("BEGIN CERTIFICATE")) {
            throw new RefusedException(
                    ErrorCode.REFUSED, Phrase.plain("The text has no certificate."));
        }
        installed = pem;
        return new InstalledView(
                List.of("alpha"), Map.of("beta", "no answer"), List.of("lacks:10.77.0.2"));
    }

    @Override
    public InstalledView returnToCluster() {
        installed = null;
        return new InstalledView(List.of("alpha", "beta"), Map.of(), List.of());
    }

    @Override
    public InstalledView renew() {
        renewed++;
        return new InstalledView(List.of("alpha", "beta"), Map.of(), List.of());
    }
}
