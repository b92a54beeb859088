package io.understudy.devices.server;

import io.understudy.part.settings.PartFile;
import io.understudy.part.store.PartDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.Map;
import java.util.Optional;

/**
 * The service's settings, as its configuration file has them.
 *
 * @param node the name of the node on which it runs
 * @param database where devices, groups and jobs are
 * @param keyFile the key for passwords and communities in the database, the same on all nodes
 * @param templates a directory with more kinds of devices
 * @param check when all devices are compared with their groups each night
 * @param stateFile where a node tells what changes while this service runs
 */
public record DeviceServiceSettings(
        String node,
        PartDatabase database,
        Path keyFile,
        Optional<Path> templates,
        LocalTime check,
        Optional<Path> stateFile) {

    private static final String PROGRAM = "understudy-devices";

    /**
     * Reads a file of properties.
     *
     * @param hostName the node's name if nothing else gives it one
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if something in it is wrong; the message says what
     */
    public static DeviceServiceSettings read(
            Path file, Map<String, String> environment, String hostName) throws IOException {
        PartFile settings = PartFile.read(file, environment, DeviceKeys.ALL);
        return new DeviceServiceSettings(
                settings.node(hostName),
                settings.database("devices", PROGRAM)
                        .or(() -> settings.toldDatabase(PROGRAM))
                        .orElseThrow(
                                () -> new IllegalArgumentException("it needs database.addresses")),
                settings.path(DeviceKeys.KEY_FILE)
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                "it needs "
                                                        + DeviceKeys.KEY_FILE
                                                        + ": passwords of devices are never stored in clear text")),
                settings.path(DeviceKeys.TEMPLATES),
                time(settings.value(DeviceKeys.CHECK_AT)),
                settings.stateFile());
    }

    private static LocalTime time(String text) {
        try {
            return LocalTime.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    DeviceKeys.CHECK_AT
                            + " takes a time like "
                            + DeviceKeys.CHECK_AT.defaultValue(),
                    e);
        }
    }
}
