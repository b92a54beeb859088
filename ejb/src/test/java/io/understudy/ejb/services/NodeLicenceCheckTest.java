package io.understudy.ejb.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.metric.Metric;
import io.understudy.core.metric.Sample;
import io.understudy.ejb.licences.LicenceBench;
import io.understudy.ejb.licences.code.AuthorisationCodeRequest;
import io.understudy.ejb.licences.code.AuthorisationCodeService;
import io.understudy.ejb.licences.code.RedemptionRequest;
import io.understudy.ejb.licences.code.RedemptionService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.licences.bench.LicenceDaemon;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.server.SharedLicenceSettings;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.PartPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("servers")
@Tag("full")
class NodeLicenceCheckTest {

    private static final LocalDate LAST_DAY = LocalDate.parse("2090-06-30");

    private static List<Severity> faults(LicenceBench bench, int daysAfterEnd) throws Exception {
        ServiceDescriptor service =
                bench.bean(ServiceRegistry.class).descriptor(BuiltInService.LICENCES);
        return LicenceFindings.read(
                        service,
                        LAST_DAY.plusDays(daysAfterEnd)
                                .atStartOfDay(SharedLicenceSettings.of(service).zone())
                                .toInstant())
                .faults()
                .stream()
                .map(Fault::severity)
                .toList();
    }

    private static void activate(LicenceBench bench, String ends) throws Exception {
        bench.activate("alpha", "MAIN", bench.issue(bench.hostFile("alpha"), ends));
    }

    @Test
    void aLicenceWarnsThenAlarmsUntilALongerOneIsActivated(@TempDir Path directory)
            throws Exception {
        try (PartPostgres postgres = new PartPostgres();
                LicenceBench bench = new LicenceBench(postgres, directory)) {
            activate(bench, LAST_DAY.toString());
            assertEquals(List.of(), faults(bench, -31));
            assertEquals(List.of(Severity.WARNING), faults(bench, 0));
            assertEquals(List.of(Severity.ALARM), faults(bench, 1));
            activate(bench, LAST_DAY.plusYears(1).toString());
            assertEquals(List.of(), faults(bench, 1));
            activate(bench, "");
            assertEquals(List.of(), faults(bench, 1000));
        }
    }

    private static LicenceFindings findings(LicenceBench bench, int daysAhead) throws Exception {
        return LicenceFindings.read(
                bench.bean(ServiceRegistry.class).descriptor(BuiltInService.LICENCES),
                bench.clock.instant().plus(Duration.ofDays(daysAhead)));
    }

    private static List<String> codes(LicenceBench bench, int daysAhead) throws Exception {
        return findings(bench, daysAhead).faults().stream().map(Fault::code).toList();
    }

    @Test
    void aFallInQuantityAndOveruseAreReported(@TempDir Path directory) throws Exception {
        try (PartPostgres postgres = new PartPostgres();
                LicenceBench bench = new LicenceBench(postgres, directory)) {
            List<String> codes = new ArrayList<>();
            for (Integer months : Arrays.asList(2, null)) {
                codes.add(
                        bench.bean(AuthorisationCodeService.class)
                                .create(
                                        new AuthorisationCodeRequest(
                                                "NMS", 500, months, 1, "", false),
                                        "root")
                                .get(0)
                                .code());
            }
            bench.activate(
                    "alpha",
                    "MAIN",
                    bench.bean(RedemptionService.class)
                            .redeem(
                                    new RedemptionRequest(
                                            bench.hostFile("alpha"), codes, null, null))
                            .get(0)
                            .file()
                            .text());
            assertEquals(List.of(), codes(bench, 0));
            assertEquals(List.of("NODE_LICENCE_QUANTITY_FALLS"), codes(bench, 40));

            long account = bench.account("campus");
            bench.entitle(account, "first", 3);
            LicenceClient product =
                    new LicenceClient(
                            AuthorityTrust.client(bench.authority()),
                            directory.resolve("product"),
                            "router",
                            bench.clock);
            product.register(
                    bench.url(LicenceDaemon.VIRTUAL), bench.token(account, 1), "Router", "1");
            product.report(4);
            assertEquals(List.of("LICENCES_OVERUSED"), codes(bench, 0));
            assertEquals(List.of("LICENCES_OVERDUE"), codes(bench, 91));
            assertTrue(
                    findings(bench, 91)
                            .samples()
                            .contains(Sample.of(Metric.LICENCE_OVERUSE, 1, "OVERDUE")));
            product.report(3);
            assertEquals(List.of(), codes(bench, 91));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnreachableCentreIsReportedUnlessAFileCameRecently(
            boolean byFile, @TempDir Path directory) throws Exception {
        try (PartPostgres postgres = new PartPostgres();
                LicenceBench site = new LicenceBench(postgres, directory.resolve("site"))) {
            String answer;
            try (LicenceBench centre = new LicenceBench(postgres, directory.resolve("centre"))) {
                site.apply(centre.invite("campus"));
                site.synchronisation().synchronise();
                site.synchronisation().synchronise();
                assertEquals(List.of(), codes(site, 0));
                answer = centre.apply(site.synchronisation().requestFile().text()).answer().text();
            }
            if (byFile) {
                site.apply(answer);
            }
            assertThrows(ServiceException.class, site.synchronisation()::synchronise);
            assertEquals(byFile ? List.of() : List.of("LICENCE_SYNC_FAILING"), codes(site, 0));
            assertEquals(List.of("LICENCE_SYNC_FAILING"), codes(site, 31));
        }
    }
}
