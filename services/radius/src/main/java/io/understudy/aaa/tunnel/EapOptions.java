package io.understudy.aaa.tunnel;

import io.understudy.aaa.eap.EapMessage;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.part.settings.PartFile;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What PEAP, TTLS and EAP-TLS offer.
 *
 * @param maxTlsVersion empty for the highest that the installed FreeRADIUS implements correctly
 * @param innerMethod the EAP method that is proposed first inside a tunnel
 */
public record EapOptions(Optional<String> maxTlsVersion, int innerMethod) {

    /** Releases before 3.0.26 predate the standard for EAP with TLS 1.3 (RFC 9190). */
    private static final Pattern WITH_TLS_13 =
            Pattern.compile("Version 3\\.(0\\.(2[6-9]|[3-9]\\d)|[2-9]\\.)");

    /**
     * Reads the settings.
     *
     * @throws IllegalArgumentException if a value is unknown
     */
    public static EapOptions read(PartFile file) {
        boolean gtc =
                RadiusKeys.INNER_METHOD.choose(file.text(RadiusKeys.INNER_METHOD)).equals("gtc");
        return new EapOptions(
                file.text(RadiusKeys.TLS_VERSION)
                        .map(text -> RadiusKeys.TLS_VERSION.choose(Optional.of(text))),
                gtc ? EapMessage.GTC : EapMessage.MSCHAPV2);
    }

    /** Returns the highest TLS version, given the output of {@code freeradius -v}. */
    String tlsVersionFor(String release) {
        return maxTlsVersion.orElse(WITH_TLS_13.matcher(release).find() ? "1.3" : "1.2");
    }
}
