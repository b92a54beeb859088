package io.understudy.ejb.services;

import io.understudy.aaa.tunnel.TunnelSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.host.port.PortOwner;
import io.understudy.node.service.NodePorts;
import io.understudy.os.files.DurableFile;
import io.understudy.part.settings.Setting;
import io.understudy.presence.ejabberd.EjabberdInstallation;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Checks whether a service could start on this node: its settings, ports, packages and paths. */
final class HostCheck {

    private static final int FIRST_DATABASE_PORT = 5432;
    private static final int DATABASE_PORTS = 300;

    private final NodeConfiguration node;
    private final Path data;

    /**
     * What a host offers.
     *
     * @param databasePorts unused ports for a new database, ascending
     * @param presenceGroups always true; version 1.1 adds no chat group without it
     */
    record HostFacts(List<Integer> databasePorts, boolean freeRadius, boolean presenceGroups) {}

    HostCheck(NodeConfiguration node, Path data) {
        this.node = node;
        this.data = data;
    }

    /** An instance with a virtual address has its database listen on all addresses. */
    synchronized HostFacts facts() {
        List<Integer> free =
                IntStream.range(FIRST_DATABASE_PORT, FIRST_DATABASE_PORT + DATABASE_PORTS)
                        .filter(port -> new Listener("", false, List.of("0.0.0.0"), port).isFree())
                        .boxed()
                        .toList();
        return new HostFacts(free, TunnelSettings.program().isPresent(), true);
    }

    /**
     * Returns what would keep the service from working.
     *
     * @param layout the groups as they will be
     * @param running whether the service runs here, so that its present ports are not in the way
     */
    synchronized List<Problem> problems(
            ServiceType type, StoredService service, GroupLayout layout, boolean running)
            throws IOException {
        List<Problem> problems = new ArrayList<>(missingPaths(type, service));
        if (type == ServiceType.PRESENCE && !EjabberdInstallation.isInstalled()) {
            problems.add(missingPackage("", "ejabberd", "ejabberd erlang-p1-pgsql"));
        }
        if (ServiceFiles.usesPeap(service) && TunnelSettings.program().isEmpty()) {
            problems.add(missingPackage(FormSettings.PEAP, "FreeRADIUS", "freeradius"));
        }
        Map<String, String> environment = environment(service, layout);
        Path trial = ServiceFiles.root(data).resolve("check");
        try {
            new ServiceFiles(type, service, layout, data).writeTo(trial);
            List<Listener> own = running ? presentListeners(type, environment) : List.of();
            for (Listener listener : listeners(type, trial, environment)) {
                if (own.stream().noneMatch(listener::hasPortOf) && !listener.isFree()) {
                    problems.add(portInUse(listener));
                }
            }
        } catch (IllegalArgumentException e) {
            problems.add(
                    rejected(
                            type,
                            String.valueOf(e.getMessage())
                                    .replace(trial.toAbsolutePath() + "/", "")));
        } finally {
            DurableFile.removeTree(trial);
        }
        return problems;
    }

    private List<Listener> listeners(
            ServiceType type, Path directory, Map<String, String> environment) throws IOException {
        return Listener.read(
                type,
                directory.resolve(ServiceFiles.propertiesName(type)),
                environment,
                node.address());
    }

    private List<Listener> presentListeners(ServiceType type, Map<String, String> environment) {
        try {
            return listeners(type, ServiceFiles.directory(data, type), environment);
        } catch (IOException | IllegalArgumentException unusable) {
            // The service cannot have started from these files.
            return List.of();
        }
    }

    /** Returns the variables that the parsers need of those that the node gives to a service. */
    private Map<String, String> environment(StoredService service, GroupLayout layout) {
        int port =
                layout.instance(service.instance()).stream()
                        .flatMap(instance -> instance.databases().stream())
                        .map(database -> database.port())
                        .findFirst()
                        .orElse(FIRST_DATABASE_PORT);
        return Map.of(
                "UNDERSTUDY_NODE",
                node.name().value(),
                "UNDERSTUDY_INSTANCE",
                service.instance(),
                "UNDERSTUDY_STATE_FILE",
                data.resolve("run/state").toAbsolutePath().toString(),
                NodePorts.VARIABLE,
                NodePorts.of(node),
                "UNDERSTUDY_DATABASE_1_HOST",
                node.address(),
                "UNDERSTUDY_DATABASE_1_PORT",
                Integer.toString(port),
                "UNDERSTUDY_DATABASE_1_NAME",
                "unused",
                "UNDERSTUDY_DATABASE_1_USER",
                "unused",
                "UNDERSTUDY_DATABASE_1_PASSWORD_FILE",
                "unused");
    }

    /** The parsers name the key first. */
    private static Problem rejected(ServiceType type, String message) {
        String key =
                FormSettings.of(type).stream()
                        .map(Setting::key)
                        .filter(message::contains)
                        .min(Comparator.comparingInt(message::indexOf))
                        .orElse("settings");
        return new Problem(
                key, Phrase.of("services.rejected", message), Phrase.of("services.correct"));
    }

    private List<Problem> missingPaths(ServiceType type, StoredService service) {
        List<Problem> problems = new ArrayList<>();
        for (Setting setting : FormSettings.of(type)) {
            String value = service.settings().get(setting.key());
            if (value != null && setting.kind() == Setting.Kind.HOST_PATH) {
                SettingValues.paths(value)
                        .filter(path -> !Files.isReadable(Path.of(path)))
                        .forEach(
                                path ->
                                        problems.add(
                                                new Problem(
                                                        setting.key(),
                                                        Phrase.of(
                                                                "services.path-missing",
                                                                path,
                                                                node.name()),
                                                        Phrase.of("services.path-missing.next"))));
            }
        }
        return problems;
    }

    private Problem missingPackage(String setting, String program, String packages) {
        return new Problem(
                setting.isEmpty() ? "packages" : setting,
                Phrase.of("services.package-missing", program, node.name()),
                Phrase.of("services.package-missing.next", packages));
    }

    private Problem portInUse(Listener listener) {
        Phrase problem =
                PortOwner.find(listener.port(), listener.udp())
                        .map(
                                owner ->
                                        Phrase.of(
                                                "services.port-used-by",
                                                listener.protocol(),
                                                listener.port(),
                                                node.name(),
                                                owner))
                        .orElseGet(
                                () ->
                                        Phrase.of(
                                                "services.port-used",
                                                listener.protocol(),
                                                listener.port(),
                                                node.name()));
        return new Problem(
                listener.setting(),
                problem,
                Phrase.of("services.port-used.next", listener.setting()));
    }
}
