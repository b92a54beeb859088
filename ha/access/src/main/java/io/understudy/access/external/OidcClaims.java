package io.understudy.access.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.access.account.model.AccountName;
import io.understudy.access.account.model.ExternalName;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Extracts a user's name, permanent ID and groups from verified claims. */
final class OidcClaims {

    private OidcClaims() {}

    /**
     * Returns the first usable name. With providers other than Entra ID, one that is also a valid
     * account name comes first, because existing roles in licence accounts refer to that one.
     */
    static String name(JsonNode claims, boolean entra) throws RefusedException {
        List<String> names =
                Stream.of("preferred_username", "email", "name", "sub")
                        .flatMap(claim -> ExternalName.read(claims.path(claim).asText()).stream())
                        .map(ExternalName::text)
                        .toList();
        return names.stream()
                .filter(name -> entra || AccountName.read(name).isPresent())
                .findFirst()
                .or(() -> names.stream().findFirst())
                .orElseThrow(() -> OidcErrors.rejected(Phrase.of("provider-nameless")));
    }

    /**
     * Returns a hash of the issuer and the user's ID; stored roles refer to it. Entra ID has a
     * different {@code sub} for each client, and one {@code oid} for all.
     */
    static String subject(String issuer, JsonNode claims, boolean entra) {
        String id = claims.path(entra && claims.has("oid") ? "oid" : "sub").asText();
        if (id.isEmpty()) {
            return "";
        }
        String text = URLEncoder.encode(issuer + " " + id, StandardCharsets.UTF_8);
        byte[] hash = NativeCrypto.sha256().digest(text.getBytes(StandardCharsets.US_ASCII));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    /** Returns the claim with this name, or else the nested one at this dotted path. */
    static JsonNode find(JsonNode claims, String name) {
        if (claims.has(name)) {
            return claims.get(name);
        }
        JsonNode found = claims;
        for (String part : name.split("\\.")) {
            found = found.path(part);
        }
        return found;
    }

    /** Returns the values of a string or an array. */
    static List<String> strings(JsonNode value) {
        return value.isTextual()
                ? List.of(value.asText())
                : value.valueStream().map(JsonNode::asText).toList();
    }
}
