package io.understudy.licences.server;

import io.understudy.licences.name.ProductName;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.settings.ListenPorts;
import io.understudy.part.settings.PartFile;
import io.understudy.part.settings.Setting;
import io.understudy.part.store.PartDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The licence server's settings, as its configuration file has them.
 *
 * @param host the node on which it runs, with that one's host
 * @param instance whose service it is; empty without a node
 * @param keyFile seals its keys in the database; the same on both nodes
 * @param addresses at which it always listens
 * @param activeAddresses at which it listens while its node serves
 * @param grace for which an account may use more than it has before that is overdue
 * @param lapse after so long a silence a registration counts no more
 * @param synchroniseEvery the schedule of calls to the centre
 * @param stateFile where a node tells what changes while this service runs
 */
public record LicenceSettings(
        LicensedHost host,
        String instance,
        PartDatabase database,
        Path keyFile,
        int port,
        List<String> addresses,
        List<String> activeAddresses,
        Duration grace,
        Duration lapse,
        Duration synchroniseEvery,
        Optional<Path> stateFile) {

    private static final String PROGRAM = "understudy-licences";

    /**
     * Reads a file of properties.
     *
     * @param hostName the node's name if nothing else gives it one
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if something in it is wrong; the message says what
     */
    public static LicenceSettings read(Path file, Map<String, String> environment, String hostName)
            throws IOException {
        PartFile settings = PartFile.read(file, environment, LicenceKeys.ALL);
        List<String> active = addresses(settings, LicenceKeys.ACTIVE_ADDRESSES, "");
        List<String> addresses =
                addresses(settings, LicenceKeys.ADDRESSES, active.isEmpty() ? "0.0.0.0" : "");
        List<String> all = Stream.concat(addresses.stream(), active.stream()).toList();
        int port = settings.number(LicenceKeys.PORT);
        return new LicenceSettings(
                new LicensedHost(
                        settings.node(hostName),
                        hostId(settings),
                        LicenceFields.plain(settings.value(LicenceKeys.CLASS))),
                environment.getOrDefault("UNDERSTUDY_INSTANCE", ""),
                settings.database("licences", PROGRAM)
                        .or(() -> settings.toldDatabase(PROGRAM))
                        .orElseThrow(
                                () -> new IllegalArgumentException("it needs database.addresses")),
                settings.path(LicenceKeys.KEY_FILE)
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                "it needs "
                                                        + LicenceKeys.KEY_FILE
                                                        + ": its keys are never stored in clear text")),
                new ListenPorts(environment)
                        .reserve(LicenceKeys.PORT.key(), ListenPorts.Protocol.TCP, all, port),
                addresses,
                active,
                Duration.ofDays(settings.number(LicenceKeys.GRACE)),
                Duration.ofDays(settings.number(LicenceKeys.LAPSE)),
                Duration.ofMinutes(settings.number(LicenceKeys.SYNCHRONISE)),
                settings.stateFile());
    }

    private static String hostId(PartFile settings) throws IOException {
        Path file = settings.path(LicenceKeys.HOST_FILE).orElse(Path.of("/etc/machine-id"));
        String machine =
                Files.isReadable(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        if (machine.isBlank()) {
            throw new IllegalArgumentException(
                    file
                            + " does not tell this host from others: run systemd-machine-id-setup,"
                            + " or name another file as "
                            + LicenceKeys.HOST_FILE);
        }
        return PairLicences.hostId(machine);
    }

    private static List<String> addresses(PartFile settings, Setting key, String usual) {
        return Stream.of(settings.text(key).orElse(usual).split("[,\\s]+"))
                .filter(one -> !one.isEmpty())
                .map(
                        one ->
                                ProductName.read(one)
                                        .filter(ProductName::address)
                                        .orElseThrow(
                                                () ->
                                                        new IllegalArgumentException(
                                                                key
                                                                        + " takes addresses like 10.77.0.100, not '"
                                                                        + one
                                                                        + "'"))
                                        .text())
                .toList();
    }
}
