package io.understudy.ejb.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateMonitorTest {

    private static final Instant ISSUED = Instant.parse("2027-01-01T00:00:00Z");

    private static StoredService uploaded(Instant issued) {
        String pem =
                ServiceCertificates.ensure(ServiceType.RADIUS, StoredService.NONE, "campus", issued)
                        .identity()
                        .certificate();
        return StoredService.NONE.withSetting("radius.certificate-file", pem);
    }

    private static Optional<Severity> severity(StoredService service, Instant now) {
        return CertificateMonitor.fault(ServiceType.RADIUS, service, now).map(Fault::severity);
    }

    @Test
    void anUploadedCertificateWarnsThenAlarmsUntilItIsReplaced() {
        StoredService service = uploaded(ISSUED);
        Instant end = ServiceCertificates.expiry(ServiceType.RADIUS, service).orElseThrow();
        assertEquals(Optional.empty(), severity(service, end.minus(Duration.ofDays(31))));
        assertEquals(
                Optional.of(Severity.WARNING), severity(service, end.minus(Duration.ofDays(29))));
        assertEquals(Optional.of(Severity.ALARM), severity(service, end.plusSeconds(1)));
        assertEquals(Optional.empty(), severity(uploaded(end), end.plusSeconds(1)));
    }
}
