package io.understudy.access.external;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.understudy.access.account.model.ProviderSettings;
import io.understudy.json.Json;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Verifies the ID token of one login. */
record IdTokenVerifier(ProviderSettings settings, PendingLogin login, boolean entra) {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(2);

    /** Entra ID backdates its tokens by this much, for clients whose clocks are slow. */
    private static final Duration BACKDATED = Duration.ofMinutes(5);

    /** Asymmetric only: knowing the client secret must not be enough to sign a token. */
    private static final Set<JWSAlgorithm> ALGORITHMS =
            Set.of(
                    JWSAlgorithm.RS256,
                    JWSAlgorithm.RS384,
                    JWSAlgorithm.RS512,
                    JWSAlgorithm.PS256,
                    JWSAlgorithm.PS384,
                    JWSAlgorithm.PS512,
                    JWSAlgorithm.ES256,
                    JWSAlgorithm.ES384,
                    JWSAlgorithm.ES512);

    /**
     * Returns the claims of a valid token.
     *
     * @param keys the provider's JWK set
     */
    ObjectNode verify(String token, JsonNode keys, Instant now) throws RefusedException {
        ObjectNode claims = validate(token, keys);
        checkTimes(claims, now);
        if (!claims.path("azp").asText(settings.client()).equals(settings.client())) {
            throw OidcErrors.rejected(Phrase.of("provider-others"));
        }
        // A provider that backdates the token may backdate auth_time too.
        long earliest =
                Math.min(login.began(), claims.path("iat").asLong()) - MAX_CLOCK_SKEW.toSeconds();
        if (login.again() && claims.path("auth_time").asLong() < earliest) {
            throw OidcErrors.rejected(Phrase.of("provider-not-again"));
        }
        return claims;
    }

    /** Checks signature, issuer, audience, nonce and the presence of the required claims. */
    private ObjectNode validate(String token, JsonNode keys) throws RefusedException {
        try {
            IDTokenValidator validator =
                    new IDTokenValidator(
                            new Issuer(settings.issuer()),
                            new ClientID(settings.client()),
                            new JWSVerificationKeySelector<>(
                                    ALGORITHMS,
                                    new ImmutableJWKSet<>(JWKSet.parse(keys.toString()))),
                            null);
            // Times are left to checkTimes, which tells a wrong clock from an expired token.
            validator.setMaxClockSkew(Integer.MAX_VALUE);
            return Json.STRICT.valueToTree(
                    validator
                            .validate(SignedJWT.parse(token), new Nonce(login.nonce()))
                            .toJSONObject());
        } catch (BadJWTException e) {
            throw OidcErrors.rejected(Phrase.of("and-said", Phrase.of("provider-others"), e));
        } catch (ParseException | BadJOSEException | JOSEException e) {
            throw OidcErrors.rejected(Phrase.of("provider-unsigned", e));
        }
    }

    /** The token was issued a moment ago, so {@code iat} shows the provider's clock. */
    private void checkTimes(JsonNode claims, Instant now) throws RefusedException {
        Instant issued = Instant.ofEpochSecond(claims.path("iat").asLong());
        if (now.isBefore(issued.minus(MAX_CLOCK_SKEW))
                || now.isAfter(issued.plus(BACKDATED).plus(MAX_CLOCK_SKEW))) {
            Instant providerTime = entra ? issued.plus(BACKDATED) : issued;
            Phrase difference = describe(Duration.between(providerTime, now).abs());
            throw new RefusedException(
                    ErrorCode.CLOCK_OFF,
                    Phrase.of("clock-node-shows-providers", now, providerTime, difference));
        }
        if (now.isAfter(Instant.ofEpochSecond(claims.path("exp").asLong()).plus(MAX_CLOCK_SKEW))) {
            throw OidcErrors.rejected(Phrase.of("provider-ended"));
        }
    }

    private static Phrase describe(Duration time) {
        if (time.toMinutes() < 120) {
            return Phrase.of("span-minutes", time.toMinutes());
        }
        return time.toHours() < 48
                ? Phrase.of("span-hours", time.toHours())
                : Phrase.of("span-days", time.toDays());
    }
}
