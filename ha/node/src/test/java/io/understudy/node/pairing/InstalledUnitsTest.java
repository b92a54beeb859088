package io.understudy.node.pairing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.HostInventory.InstalledUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstalledUnitsTest {

    @Test
    void applicationsAreListedWithoutTemplatesAliasesAndTheHostsOwnUnits() {
        String files =
                """
                mysql.service            alias    -
                nginx.service            enabled  enabled
                old.service              masked   enabled
                shop.service             static   -
                ssh.service              enabled  enabled
                understudy-node.service  enabled  enabled
                worker@.service          indirect enabled
                """;
        String loaded =
                """
                gone.service             not-found failed failed  gone.service
                nginx.service            loaded    active running A web server
                shop.service             loaded    failed failed  The shop
                systemd-journald.service loaded    active running Journal Service
                worker@1.service         loaded    active running Worker 1
                cut.service              load""";

        assertEquals(
                List.of(
                        new InstalledUnit("nginx.service", true),
                        new InstalledUnit("shop.service", false),
                        new InstalledUnit("worker@1.service", true)),
                InstalledUnits.parse(files, loaded));
    }
}
