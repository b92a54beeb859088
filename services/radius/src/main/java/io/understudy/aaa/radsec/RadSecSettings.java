package io.understudy.aaa.radsec;

import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.part.settings.PartFile;
import io.understudy.part.settings.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The settings for RADIUS over TLS, in both directions.
 *
 * @param port where clients connect; empty if this server only connects to home servers
 * @param authorities the CAs of clients and home servers
 * @param crls revocation lists of these CAs; without any, they are fetched
 * @param clientNames in lower case; a client's certificate must have one, or without any its first
 */
public record RadSecSettings(
        Optional<Integer> port,
        Path certificate,
        Path key,
        Path authorities,
        List<Path> crls,
        List<String> clientNames) {

    /** The shared secret that RFC 6614 prescribes. */
    public static final String SECRET = "radsec";

    /**
     * Reads the settings; empty if the file has none of them.
     *
     * @param reserve claims a TCP port, and returns the one to listen on
     * @throws IllegalArgumentException if they are incomplete
     */
    public static Optional<RadSecSettings> read(PartFile file, UnaryOperator<Integer> reserve) {
        if (!file.hasAny("radsec.")) {
            return Optional.empty();
        }
        return Optional.of(
                new RadSecSettings(
                        file.optionalNumber(RadiusKeys.RADSEC_PORT).map(reserve),
                        required(file, RadiusKeys.RADSEC_CERTIFICATE),
                        required(file, RadiusKeys.RADSEC_KEY),
                        required(file, RadiusKeys.RADSEC_CA),
                        file.paths(RadiusKeys.RADSEC_CRLS),
                        Stream.of(
                                        file.value(RadiusKeys.RADSEC_CLIENTS)
                                                .toLowerCase(Locale.ROOT)
                                                .split("[,\\s]+"))
                                .filter(name -> !name.isEmpty())
                                .toList()));
    }

    private static Path required(PartFile file, Setting key) {
        return file.path(key)
                .orElseThrow(() -> new IllegalArgumentException("RadSec needs " + key));
    }
}
