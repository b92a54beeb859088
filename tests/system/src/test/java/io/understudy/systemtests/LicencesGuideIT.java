package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** docs/services/licence-server.md, typed word for word. */
@Tag("system")
@Tag("slow")
@Order(202)
@ExtendWith(GuidePairExtension.class)
class LicencesGuideIT {

    @Test
    void aProductRegistersAndReportsAcrossASwitchover(GuidePair pair) throws Exception {
        BareHosts hosts = pair.hosts();
        pair.follow("services/licence-server.md", "Set up");

        String account =
                pair.request(Layout.ALPHA, "POST", "licences/accounts", "{\"name\": \"campus\"}")
                        .at("/account/id")
                        .asText();
        JsonNode token =
                pair.request(
                        Layout.ALPHA,
                        "POST",
                        "licences/accounts/" + account + "/tokens",
                        "{\"days\": 1, \"most\": 1}");
        String authority = hosts.type(Layout.ALPHA, "understudy service ca licences");
        hosts.type(
                BareHosts.CLIENT,
                "echo '%s' > token.txt; echo '%s' > authority.pem"
                        .formatted(token.get("token").asText(), authority));
        pair.follow("services/licence-server.md", "From an account to a registered product");
        assertEquals(List.of("4"), reportedUse(pair));

        pair.follow("services/licence-server.md", "Authorisation codes");

        pair.switchOver(
                pair.request(Layout.ALPHA, "GET", "services/licences", "")
                        .get("instance")
                        .asText());
        hosts.type(BareHosts.CLIENT, "sh client.sh /var/lib/router/licence report 5");
        assertEquals(List.of("5"), reportedUse(pair));
        String standby =
                hosts.type(
                        BareHosts.CLIENT,
                        "curl -sS --cacert authority.pem https://10.77.0.100:8444/v1/activations/beta/NMS");
        assertTrue(standby.contains("\"quantity\":200"), standby);
        hosts.type(Layout.ALPHA, "understudy service disable licences --yes");
    }

    private static List<String> reportedUse(GuidePair pair) throws Exception {
        return pair.request(Layout.BETA, "GET", "licences/registrations", "")
                .get("registrations")
                .findValuesAsText("used");
    }
}
