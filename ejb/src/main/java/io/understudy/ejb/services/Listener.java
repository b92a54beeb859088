package io.understudy.ejb.services;

import io.understudy.aaa.radsec.RadSecSettings;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.devices.server.DeviceServiceSettings;
import io.understudy.licences.server.LicenceSettings;
import io.understudy.presence.settings.ChatFeatures;
import io.understudy.presence.settings.PresenceKeys;
import io.understudy.presence.settings.PresenceSettings;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A port on which a service listens.
 *
 * @param setting the key that changes the port
 */
record Listener(String setting, boolean udp, List<String> addresses, int port) {

    private static final List<String> ALL = List.of("0.0.0.0");

    /**
     * Reads a properties file with the service's own parser, and returns its ports.
     *
     * @throws IllegalArgumentException if the parser rejects the file
     */
    static List<Listener> read(
            ServiceType type, Path file, Map<String, String> environment, String nodeAddress)
            throws IOException {
        return switch (type) {
            case RADIUS -> of(RadiusSettings.read(file, environment, ""));
            case DEVICES -> {
                DeviceServiceSettings.read(file, environment, "");
                yield List.of();
            }
            case LICENCES -> {
                LicenceSettings settings = LicenceSettings.read(file, environment, "");
                List<String> addresses =
                        Stream.concat(
                                        settings.addresses().stream(),
                                        settings.activeAddresses().stream())
                                .toList();
                yield List.of(new Listener("licences.port", false, addresses, settings.port()));
            }
            case PRESENCE -> of(PresenceSettings.read(file, environment, ""), nodeAddress);
        };
    }

    private static List<Listener> of(PresenceSettings settings, String nodeAddress) {
        List<String> addresses = List.of(settings.address());
        ChatFeatures features = settings.features();
        List<Listener> all = new ArrayList<>();
        all.add(new Listener("presence.port", false, addresses, settings.port()));
        all.add(
                new Listener(
                        "presence.link-port", false, List.of(nodeAddress), settings.linkPort()));
        features.webPort()
                .ifPresent(
                        port ->
                                all.add(
                                        new Listener(
                                                PresenceKeys.WEB_PORT.key(),
                                                false,
                                                addresses,
                                                port)));
        if (!features.pushServices().isEmpty()) {
            all.add(
                    new Listener(
                            PresenceKeys.S2S_PORT.key(), false, addresses, features.serverPort()));
        }
        return all;
    }

    private static List<Listener> of(RadiusSettings settings) {
        List<String> addresses =
                settings.addresses().isEmpty()
                        ? ALL
                        : Stream.concat(
                                        settings.addresses().stream(),
                                        settings.activeAddresses().stream())
                                .map(InetAddress::getHostAddress)
                                .toList();
        List<Listener> all = new ArrayList<>();
        all.add(new Listener("radius.auth-port", true, addresses, settings.loginPort()));
        all.add(new Listener("radius.acct-port", true, addresses, settings.accountingPort()));
        settings.tacacsPort()
                .ifPresent(port -> all.add(new Listener("tacacs.port", false, addresses, port)));
        settings.radSec()
                .flatMap(RadSecSettings::port)
                .ifPresent(
                        port ->
                                all.add(
                                        new Listener(
                                                RadiusKeys.RADSEC_PORT.key(),
                                                false,
                                                addresses,
                                                port)));
        return all;
    }

    String protocol() {
        return udp ? "UDP" : "TCP";
    }

    boolean hasPortOf(Listener other) {
        return udp == other.udp && port == other.port;
    }

    /** Tries the port on each address. One that this host does not have now is left out. */
    boolean isFree() {
        return addresses.stream()
                .allMatch(address -> canBind(address, port) || !canBind(address, 0));
    }

    private boolean canBind(String address, int number) {
        InetSocketAddress local = new InetSocketAddress(address, number);
        try {
            if (udp) {
                new DatagramSocket(local).close();
            } else {
                try (ServerSocket socket = new ServerSocket()) {
                    socket.bind(local);
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
