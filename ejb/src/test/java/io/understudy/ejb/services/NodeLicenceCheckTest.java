package io.understudy.ejb.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.ejb.licences.LicenceBench;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.store.PartPostgres;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
@Tag("full")
class NodeLicenceCheckTest {

    private static final LocalDate LAST_DAY = LocalDate.parse("2090-06-30");

    private static List<Severity> faults(LicenceBench bench, int daysAfterEnd) throws Exception {
        ServiceDescriptor service =
                bench.bean(ServiceRegistry.class).descriptor(BuiltInService.LICENCES);
        return NodeLicenceCheck.expiring(service, LAST_DAY.plusDays(daysAfterEnd)).stream()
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
}
