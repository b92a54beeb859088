package io.understudy.aaa.radsec;

import io.understudy.part.settings.PartFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The settings for RADIUS over TLS, in both directions.
 *
 * @param port where clients connect; empty if this server only connects to home servers
 * @param authorities the CAs of clients and home servers
 * @param crls revocation lists of these CAs; without any, revocation is not checked
 * @param clientNames in lower case; a client's certificate must have one, unless the list is empty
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

    public static final String PORT = "radsec.port";
    static final String CERTIFICATE = "radsec.certificate-file";
    static final String KEY = "radsec.certificate-key-file";
    static final String AUTHORITIES = "radsec.authority-file";
    static final String CRLS = "radsec.crl-files";
    static final String CLIENT_NAMES = "radsec.client-names";
    public static final Set<String> KEYS =
            Set.of(PORT, CERTIFICATE, KEY, AUTHORITIES, CRLS, CLIENT_NAMES);

    /**
     * Reads the settings; empty if the file has none of them.
     *
     * @param reserve claims a TCP port, and returns the one to listen on
     * @throws IllegalArgumentException if they are incomplete
     */
    public static Optional<RadSecSettings> read(PartFile file, UnaryOperator<Integer> reserve) {
        if (KEYS.stream().allMatch(key -> file.text(key).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                new RadSecSettings(
                        file.text(PORT).map(text -> reserve.apply(file.number(PORT, 0, 65_535))),
                        required(file, CERTIFICATE),
                        required(file, KEY),
                        required(file, AUTHORITIES),
                        Stream.of(file.text(CRLS).orElse("").split(","))
                                .map(String::strip)
                                .filter(name -> !name.isEmpty())
                                .map(file::beside)
                                .toList(),
                        Stream.of(
                                        file.text(CLIENT_NAMES)
                                                .orElse("")
                                                .toLowerCase(Locale.ROOT)
                                                .split("[,\\s]+"))
                                .filter(name -> !name.isEmpty())
                                .toList()));
    }

    private static Path required(PartFile file, String key) {
        return file.path(key)
                .orElseThrow(() -> new IllegalArgumentException("RadSec needs " + key));
    }
}
