package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The way by properties file in docs/services/README.md, typed word for word. It replaces the
 * group.
 */
@Tag("system")
@Tag("slow")
@Order(204)
@ExtendWith(GuidePairExtension.class)
class ServicesGuideIT {

    private static final String ENABLE = "understudy service enable licences --yes --json";

    /** The CA is stored in the database, encrypted with the service's key. */
    private static final String AUTHORITY = "understudy service ca licences";

    @Test
    void aServiceFromAPropertiesFileKeepsItsKey(GuidePair pair) throws Exception {
        BareHosts hosts = pair.hosts();
        AtomicReference<String> authority = new AtomicReference<>();
        pair.follow(
                "services/README.md",
                "With a properties file",
                (host, lines) -> {
                    hosts.type(host, lines);
                    if (lines.contains("understudy config apply ")) {
                        String shown = hosts.type(host, ENABLE);
                        assertTrue(shown.contains("\"changed\" : false"), shown);
                        authority.set(hosts.type(host, AUTHORITY));
                        new Refusals(hosts)
                                .expect(
                                        ENABLE + " --set licences.port=9444",
                                        "uses its own properties file");
                    }
                });

        assertTrue(
                pair.request(Layout.BETA, "GET", "services/licences", "")
                        .get("managed")
                        .asBoolean());
        assertEquals(authority.get(), hosts.type(Layout.BETA, AUTHORITY));
        hosts.type(Layout.ALPHA, "understudy service disable licences --yes");
    }
}
