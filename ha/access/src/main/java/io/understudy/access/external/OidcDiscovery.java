package io.understudy.access.external;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.understudy.access.account.model.ProviderSettings;
import io.understudy.access.api.SignInSettings;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;

/**
 * A provider's discovery document, with the issuer and endpoints validated.
 *
 * @param graphHost the host of Microsoft Graph; empty unless the provider is Entra ID
 * @param clockOffsetSeconds how far the provider's clock is ahead
 */
record OidcDiscovery(OIDCProviderMetadata metadata, String graphHost, long clockOffsetSeconds) {

    private static final List<String> REQUIRED_ENDPOINTS =
            List.of("authorization_endpoint", "token_endpoint", "jwks_uri");
    private static final String USER_INFO = "userinfo_endpoint";
    private static final String AUTH_METHODS = "token_endpoint_auth_methods_supported";

    /** Downloads the document. */
    static OidcDiscovery fetch(OidcTransport transport, ProviderSettings settings, Clock clock)
            throws RefusedException {
        HttpResponse<byte[]> response =
                transport.send(
                        settings,
                        new OIDCProviderConfigurationRequest(new Issuer(settings.issuer()))
                                .toHTTPRequest());
        ObjectNode document = OidcTransport.json(settings, response);
        String graphHost = document.path("msgraph_host").asText();
        return new OidcDiscovery(
                parse(settings, document),
                OidcTransport.isHttps("https://" + graphHost) ? graphHost : "",
                clockOffset(response, clock));
    }

    /** The SDK rejects a document for a flaw in any field, so it gets only those in use. */
    private static OIDCProviderMetadata parse(ProviderSettings settings, ObjectNode document)
            throws RefusedException {
        String issuer = document.path("issuer").asText();
        if (!issuer.equals(settings.issuer())) {
            throw OidcErrors.unavailable(settings, Phrase.of("provider-otherwise", issuer));
        }
        ObjectNode used = document.objectNode().put("issuer", issuer);
        used.putArray("subject_types_supported").add("public");
        for (String endpoint : REQUIRED_ENDPOINTS) {
            String address = document.path(endpoint).asText();
            if (!OidcTransport.isHttps(address)) {
                throw OidcErrors.unavailable(settings, Phrase.of("provider-plain", address));
            }
            used.put(endpoint, address);
        }
        if (OidcTransport.isHttps(document.path(USER_INFO).asText())) {
            used.set(USER_INFO, document.get(USER_INFO));
        }
        OidcClaims.strings(document.path(AUTH_METHODS)).forEach(used.putArray(AUTH_METHODS)::add);
        try {
            return OIDCProviderMetadata.parse(used.toString());
        } catch (ParseException e) {
            throw OidcErrors.unavailable(settings, Phrase.cause(e));
        }
    }

    private static long clockOffset(HttpResponse<byte[]> response, Clock clock) {
        try {
            return response.headers()
                    .firstValue("Date")
                    .map(date -> ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME))
                    .map(date -> Duration.between(clock.instant(), date.toInstant()).toSeconds())
                    .orElse(0L);
        } catch (DateTimeException malformed) {
            return 0;
        }
    }

    boolean isEntra() {
        return !graphHost.isEmpty();
    }

    /** Returns whether the provider accepts the client secret only in the request body. */
    boolean needsSecretInBody() {
        List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
        return methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                && !methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
    }

    SignInSettings.Provider view() {
        return new SignInSettings.Provider(
                metadata.getAuthorizationEndpointURI().toString(),
                metadata.getTokenEndpointURI().toString(),
                metadata.getJWKSetURI().toString(),
                Objects.toString(metadata.getUserInfoEndpointURI(), ""),
                needsSecretInBody(),
                clockOffsetSeconds);
    }
}
