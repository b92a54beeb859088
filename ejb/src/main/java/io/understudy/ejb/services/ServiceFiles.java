package io.understudy.ejb.services;

import io.understudy.ejb.services.StoredService.Identity;
import io.understudy.node.service.BundledCommand;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.part.settings.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The files from which a service runs on one node: its properties file and what that names. */
final class ServiceFiles {

    private static final String HEADER =
            "# Generated; edits are overwritten. Use: understudy service settings %s\n";

    private final ServiceType type;
    private final Map<String, String> properties = new TreeMap<>();
    private final Map<String, String> files = new TreeMap<>();

    /**
     * Generates the files in memory.
     *
     * @param data this node's data directory
     */
    ServiceFiles(ServiceType type, StoredService service, GroupLayout layout, Path data) {
        this.type = type;
        if (layout.sharesHost()) {
            separateNodes(service, layout);
        }
        service.settings().forEach(this::add);
        Identity identity = service.identity();
        boolean generated =
                identity != null && ServiceCertificates.uploaded(type, service).isEmpty();
        if (type == ServiceType.RADIUS) {
            properties.put("data.directory", data.toAbsolutePath().resolve("radius").toString());
            properties.remove(FormSettings.PEAP);
            if (!usesPeap(service)) {
                properties.remove("radius.certificate-file");
                properties.remove("radius.certificate-key-file");
            } else if (generated) {
                add("radius.certificate-file", identity.certificate() + identity.authority());
                add("radius.certificate-key-file", identity.key());
            }
        } else if (type == ServiceType.PRESENCE && generated) {
            add(
                    "presence.certificate-file",
                    identity.key() + identity.certificate() + identity.authority());
        }
        files.put(propertiesName(type), propertiesText());
    }

    static boolean usesPeap(StoredService service) {
        return "on".equals(service.settings().get(FormSettings.PEAP));
    }

    /** Nodes on one host listen at their own addresses, and the active one at the common one. */
    private void separateNodes(StoredService service, GroupLayout layout) {
        String own = layout.node().address();
        String common =
                service.homes().stream()
                        .flatMap(home -> layout.clientAddresses(home).stream())
                        .collect(Collectors.joining(","));
        switch (type) {
            case RADIUS -> {
                properties.put("radius.addresses", own);
                properties.put("radius.active-addresses", common);
            }
            case LICENCES -> {
                properties.put("licences.addresses", own);
                properties.put("licences.active-addresses", common);
                properties.put("licences.host-file", "host");
                files.put("host", layout.node().name() + "\n");
            }
            case PRESENCE -> {
                properties.put("presence.address", own);
                properties.put(
                        "presence.home-addresses",
                        service.homes().stream()
                                .map(home -> home + "=" + layout.clientAddresses(home).get(0))
                                .collect(Collectors.joining(",")));
            }
            case DEVICES -> {}
        }
    }

    /** A key that this release does not know goes to the service, which reports it. */
    private void add(String key, String value) {
        if (key.startsWith(FormSettings.EXTRA_FILE)) {
            files.put(key.substring(FormSettings.EXTRA_FILE.length()), value);
        } else if (FormSettings.find(type, key).filter(Setting::isUploaded).isPresent()) {
            files.put(key, value);
            properties.put(key, key);
        } else {
            properties.put(key, value);
        }
    }

    private String propertiesText() {
        StringBuilder text = new StringBuilder(HEADER.formatted(type.id()));
        properties.forEach(
                (key, value) ->
                        text.append(key)
                                .append('=')
                                .append(value.replace("\\", "\\\\"))
                                .append('\n'));
        return text.toString();
    }

    static String propertiesName(ServiceType type) {
        return type.id() + ".properties";
    }

    /** Returns the directory with the files of all services. */
    static Path root(Path data) {
        return data.resolve(BundledCommand.SETTINGS_DIRECTORY);
    }

    /** Returns the directory from which a service runs. */
    static Path directory(Path data, ServiceType type) {
        return root(data).resolve(type.id());
    }

    /** Returns the content by file name. */
    Map<String, String> content() {
        return Map.copyOf(files);
    }

    /** Returns whether a directory has these files. */
    boolean areIn(Path directory) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = directory.resolve(file.getKey());
            if (!Files.isRegularFile(path)
                    || !Arrays.equals(
                            Files.readAllBytes(path),
                            file.getValue().getBytes(StandardCharsets.UTF_8))) {
                return false;
            }
        }
        return true;
    }

    /** Replaces the content of a directory. After an interruption {@link #areIn} is false. */
    void writeTo(Path directory) throws IOException {
        PrivateFiles.directory(directory.getParent());
        for (Map.Entry<String, String> file : files.entrySet()) {
            writePrivately(
                    directory.resolve(file.getKey()),
                    file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        List<Path> present;
        present = DurableFile.list(directory);
        for (Path file : present) {
            String name = file.getFileName().toString();
            if (!files.containsKey(name) && !name.equals(WorkingSettings.FILE)) {
                Files.delete(file);
            }
        }
    }

    /** Replaces a file atomically, in a directory that only this user can enter. */
    static void writePrivately(Path file, byte[] content) throws IOException {
        PrivateFiles.directory(file.getParent());
        DurableFile.replace(file, content);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}
