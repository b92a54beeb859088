package io.understudy.access.external;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import io.understudy.access.account.model.ProviderSettings;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Asks Microsoft Graph for group memberships that Entra ID leaves out of the ID token, as it does
 * for a user in more than 200 groups. Needs the delegated permission User.Read.
 */
final class EntraGroups {

    /** The limit of checkMemberGroups. */
    private static final int GROUPS_PER_REQUEST = 20;

    private static final Pattern OBJECT_ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private EntraGroups() {}

    /** Returns whether the ID token says that the claim was too large to include. */
    static boolean isOmitted(JsonNode claims, String claim) {
        return claims.path("_claim_names").has(claim)
                || (claim.equals("groups") && claims.path("hasgroups").asBoolean());
    }

    /**
     * Returns those of the configured groups that the user belongs to, directly or not.
     *
     * @param graphHost from the provider's metadata. The address in the token is not used: it may
     *     name the retired Azure AD Graph.
     */
    static List<String> memberships(
            ProviderSettings settings,
            String graphHost,
            String accessToken,
            OidcTransport transport)
            throws RefusedException {
        List<String> ids =
                settings.roles().all().stream()
                        .filter(OBJECT_ID.asMatchPredicate())
                        .distinct()
                        .toList();
        if (ids.isEmpty()) {
            throw unavailable(settings, Phrase.of("provider-groups-need-ids"));
        }
        List<String> found = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += GROUPS_PER_REQUEST) {
            List<String> batch = ids.subList(from, Math.min(from + GROUPS_PER_REQUEST, ids.size()));
            HTTPRequest request =
                    new HTTPRequest(
                            HTTPRequest.Method.POST,
                            URI.create("https://" + graphHost + "/v1.0/me/checkMemberGroups"));
            request.setAuthorization("Bearer " + accessToken);
            request.setHeader("Content-Type", "application/json");
            request.setBody(
                    new String(PeerJson.write(Map.of("groupIds", batch)), StandardCharsets.UTF_8));
            try {
                for (JsonNode id : transport.fetch(settings, request).path("value")) {
                    batch.stream().filter(id.asText()::equalsIgnoreCase).forEach(found::add);
                }
            } catch (RefusedException failed) {
                if (failed.code() != ErrorCode.PROVIDER_SILENT) {
                    throw failed;
                }
                throw unavailable(settings, Phrase.plain(failed.getMessage()));
            }
        }
        return found;
    }

    private static RefusedException unavailable(ProviderSettings settings, Phrase cause) {
        return new RefusedException(
                ErrorCode.PROVIDER_REFUSED,
                Phrase.of("provider-groups-omitted", settings.name(), cause),
                Phrase.of("provider-groups-omitted-next"));
    }
}
