package io.understudy.ejb.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"2027 2028 2027", "2000 2027", "2027 2000 2027", "2027 2048 2027"})
    void afterAWrongClockTheCertificateIsValidUnderTheSameAuthority(String years) throws Exception {
        StoredService service = StoredService.NONE;
        Set<String> authorities = new HashSet<>();
        for (String year : years.split(" ", -1)) {
            service =
                    ServiceCertificates.ensure(
                            ServiceType.RADIUS,
                            service,
                            "campus",
                            Instant.parse(year + "-01-01T00:00:00Z"));
            authorities.add(service.identity().authority());
        }

        assertEquals(1, authorities.size());
        for (String pem :
                List.of(service.identity().authority(), service.identity().certificate())) {
            UploadedPem.certificates(pem).get(0).checkValidity(Date.from(ISSUED));
        }
    }
}
