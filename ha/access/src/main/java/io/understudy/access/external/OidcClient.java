package io.understudy.access.external;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import io.understudy.access.account.model.ProviderSettings;
import io.understudy.access.api.SignInSettings;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;

/** Authenticates console users by the OpenID Connect authorization code flow with PKCE. */
public final class OidcClient {

    private static final int MAX_ERROR_LENGTH = 200;

    private final Clock clock;
    private final OidcTransport transport = new OidcTransport();

    /**
     * An authenticated user.
     *
     * @param groups the values of the configured claim
     * @param authTime of the login at the provider, in seconds since the epoch; 0 if unknown
     * @param subject a permanent ID
     */
    public record User(String name, List<String> groups, long authTime, String subject) {}

    public OidcClient(Clock clock) {
        this.clock = clock;
    }

    /**
     * Validates settings without connecting.
     *
     * @throws RefusedException with {@link ErrorCode#MALFORMED_REQUEST}, naming the field
     */
    public static void check(ProviderSettings settings) throws RefusedException {
        TrustedCertificates.context(settings.authority());
        if (!OidcTransport.isHttps(settings.issuer()) || settings.issuer().contains("?")) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("issuer-which-no-address", settings.issuer()),
                    Phrase.of("write-as-provider-does"));
        }
        if (settings.name().isEmpty() || settings.client().isEmpty()) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("name-or-client-missing"),
                    Phrase.of("name-for-button-client"));
        }
        if (!scope(settings).contains("openid")) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("scope-lacks-openid"),
                    Phrase.of("add-it"));
        }
    }

    private static Scope scope(ProviderSettings settings) {
        return new Scope(settings.scope().split("\\p{javaWhitespace}+"));
    }

    /**
     * Returns the provider's endpoints.
     *
     * @throws RefusedException with {@link ErrorCode#PROVIDER_SILENT}
     */
    public SignInSettings.Provider discover(ProviderSettings settings) throws RefusedException {
        return OidcDiscovery.fetch(transport, settings, clock).view();
    }

    /** Returns the URL at which the user signs in. */
    public String authorizationUrl(ProviderSettings settings, PendingLogin login)
            throws RefusedException {
        OidcDiscovery provider = OidcDiscovery.fetch(transport, settings, clock);
        AuthenticationRequest.Builder request =
                new AuthenticationRequest.Builder(
                                ResponseType.CODE,
                                scope(settings),
                                new ClientID(settings.client()),
                                URI.create(login.back()))
                        .endpointURI(provider.metadata().getAuthorizationEndpointURI())
                        .state(new State(login.state()))
                        .nonce(new Nonce(login.nonce()))
                        .codeChallenge(
                                new CodeVerifier(login.verifier()), CodeChallengeMethod.S256);
        if (login.again()) {
            request.prompt(new Prompt(Prompt.Type.LOGIN)).maxAge(0);
        }
        return request.build().toURI().toString();
    }

    /**
     * Redeems an authorization code.
     *
     * @param settings with the decrypted client secret
     * @throws RefusedException with {@link ErrorCode#PROVIDER_SILENT}, {@link
     *     ErrorCode#PROVIDER_REFUSED} or {@link ErrorCode#CLOCK_OFF}
     */
    public User authenticate(ProviderSettings settings, PendingLogin login, String code)
            throws RefusedException {
        if (code == null || code.isBlank()) {
            throw OidcErrors.rejected(Phrase.of("provider-code", "invalid_request"));
        }
        OidcDiscovery provider = OidcDiscovery.fetch(transport, settings, clock);
        boolean entra = provider.isEntra();
        JsonNode tokens = redeem(settings, tokenRequest(settings, provider, login, code));
        JsonNode keys =
                transport.fetch(
                        settings,
                        new HTTPRequest(
                                HTTPRequest.Method.GET, provider.metadata().getJWKSetURI()));
        ObjectNode claims =
                new IdTokenVerifier(settings, login, entra)
                        .verify(tokens.path("id_token").asText(), keys, clock.instant());
        String accessToken = tokens.path("access_token").asText();
        List<String> groups;
        if (entra && EntraGroups.isOmitted(claims, settings.claim())) {
            groups =
                    EntraGroups.memberships(settings, provider.graphHost(), accessToken, transport);
        } else {
            if (OidcClaims.find(claims, settings.claim()).isMissingNode()) {
                addUserInfo(settings, provider, accessToken, claims);
            }
            groups = OidcClaims.strings(OidcClaims.find(claims, settings.claim()));
        }
        return new User(
                OidcClaims.name(claims, entra),
                groups,
                claims.path("auth_time").asLong(),
                OidcClaims.subject(settings.issuer(), claims, entra));
    }

    private static TokenRequest tokenRequest(
            ProviderSettings settings, OidcDiscovery provider, PendingLogin login, String code) {
        URI endpoint = provider.metadata().getTokenEndpointURI();
        ClientID client = new ClientID(settings.client());
        AuthorizationCodeGrant grant =
                new AuthorizationCodeGrant(
                        new AuthorizationCode(code),
                        URI.create(login.back()),
                        new CodeVerifier(login.verifier()));
        if (settings.secret().isEmpty()) {
            return new TokenRequest.Builder(endpoint, client, grant).build();
        }
        Secret secret = new Secret(settings.secret());
        if (provider.needsSecretInBody()) {
            return new TokenRequest.Builder(endpoint, new ClientSecretPost(client, secret), grant)
                    .build();
        }
        // Optional with Basic authentication, but a configured provider may rely on it.
        return new TokenRequest.Builder(endpoint, new ClientSecretBasic(client, secret), grant)
                .customParameter("client_id", settings.client())
                .build();
    }

    private JsonNode redeem(ProviderSettings settings, TokenRequest request)
            throws RefusedException {
        HttpResponse<byte[]> response = transport.send(settings, request.toHTTPRequest());
        if (response.statusCode() == 400 || response.statusCode() == 401) {
            String error = new String(response.body(), StandardCharsets.UTF_8).strip();
            throw OidcErrors.rejected(
                    Phrase.of(
                            "provider-code",
                            error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH))));
        }
        return OidcTransport.json(settings, response);
    }

    /** Some providers return groups only from the UserInfo endpoint. */
    private void addUserInfo(
            ProviderSettings settings,
            OidcDiscovery provider,
            String accessToken,
            ObjectNode claims)
            throws RefusedException {
        URI endpoint = provider.metadata().getUserInfoEndpointURI();
        if (endpoint == null || accessToken.isBlank()) {
            return;
        }
        ObjectNode userInfo =
                transport.fetch(
                        settings,
                        new UserInfoRequest(endpoint, new BearerAccessToken(accessToken))
                                .toHTTPRequest());
        if (!userInfo.path("sub").equals(claims.path("sub"))) {
            throw OidcErrors.rejected(Phrase.of("provider-stranger"));
        }
        claims.setAll(userInfo);
    }
}
