package io.understudy.node.container;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.ContainerRuntime;
import io.understudy.core.config.service.ContainerVolume;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.host.process.ControlGroup;
import io.understudy.node.container.ContainerEngine.Container;
import io.understudy.node.container.ContainerEngine.Image;
import io.understudy.os.process.ProcessId;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One pass over this host's container services. It lists each engine's containers only once. */
public final class ContainerInspector {

    /** The engines use cgroup v2 only if it is mounted here. */
    private static final Path CGROUP_ROOT = Path.of("/sys/fs/cgroup");

    private final NodeName node;
    private final Children children;
    private final Path data;
    private final Duration limit;
    private final Map<ContainerRuntime, List<Container>> listed =
            new EnumMap<>(ContainerRuntime.class);
    private final Map<ContainerRuntime, IOException> failed = new EnumMap<>(ContainerRuntime.class);

    /**
     * @param limit for each command of an engine
     */
    public ContainerInspector(NodeName node, Children children, Path data, Duration limit) {
        this.node = node;
        this.children = children;
        this.data = data;
        this.limit = limit;
    }

    /** Throws unless the guard can bind a container on this host, and its volumes exist. */
    public static void requireHost(ContainerConfiguration container) throws IOException {
        if (!ControlGroup.mount().equals(Optional.of(CGROUP_ROOT))
                || !Files.isWritable(CGROUP_ROOT.resolve("cgroup.procs"))) {
            throw new PhrasedIOException("container.no-cgroup");
        }
        for (ContainerVolume volume : container.volumes()) {
            if (!Files.exists(Path.of(volume.source()))) {
                throw new PhrasedIOException("container.no-path", volume.source());
            }
        }
    }

    /** Returns a survey for each container service of the instance. */
    public List<ContainerSurvey> survey(InstanceConfiguration instance)
            throws InterruptedException {
        List<ContainerSurvey> surveys = new ArrayList<>();
        for (ServiceConfiguration service : instance.services()) {
            if (service.container().isPresent()) {
                surveys.add(survey(instance, service.name(), service.container().get()));
            }
        }
        return surveys;
    }

    private ContainerSurvey survey(
            InstanceConfiguration instance, String service, ContainerConfiguration container)
            throws InterruptedException {
        List<Container> all = List.of();
        Optional<Image> image = Optional.empty();
        Phrase problem = null;
        try {
            requireHost(container);
            all = containers(container.runtime());
            image = engine(container.runtime()).image(container.image());
            if (image.isEmpty()) {
                throw new PhrasedIOException(
                        "container.no-image", container.image(), container.runtime().program());
            }
            if (container.environmentFile().isPresent()) {
                EnvironmentFile.read(Path.of(container.environmentFile().get()));
            }
        } catch (IOException e) {
            problem = Phrase.cause(e);
        }
        String id = image.map(Image::id).orElse("");
        String own = ContainerEngine.containerName(node, instance.name(), service);
        return new ContainerSurvey(
                instance.name().value(),
                service,
                container.image(),
                id,
                all.stream()
                        .filter(one -> one.name().equals(own) && isAlive(one))
                        .map(Container::imageId)
                        .findFirst()
                        .orElse(""),
                problem,
                all.stream()
                        .filter(one -> one.restarts() && duplicates(one, container, id))
                        .map(Container::name)
                        .sorted()
                        .toList(),
                unreplicated(instance, container, image.map(Image::volumes).orElse(List.of())));
    }

    /**
     * Removes this node's Podman containers that were killed or damaged, or run outside the lease.
     */
    void removeLeftovers() throws IOException, InterruptedException {
        String prefix = ContainerEngine.namePrefix(node);
        for (Container one : listed.getOrDefault(ContainerRuntime.PODMAN, List.of())) {
            if (one.name().startsWith(prefix)) {
                // A start has its client in this group before the container exists.
                List<Long> leased =
                        ControlGroup.ofService(
                                        node,
                                        data,
                                        one.name()
                                                .substring(prefix.length())
                                                .replaceFirst("\\.", "~"))
                                .processes();
                if (leased.isEmpty()
                        || one.exited()
                        || (one.pid() > 0 && !leased.contains(one.pid()))) {
                    engine(ContainerRuntime.PODMAN).remove(one.id());
                }
            }
        }
    }

    /** Writes the images of the engines that were asked to disk. */
    public void syncImages() throws InterruptedException {
        for (ContainerRuntime runtime : listed.keySet()) {
            try {
                engine(runtime).syncImages();
            } catch (IOException e) {
                System.getLogger(ContainerInspector.class.getName())
                        .log(System.Logger.Level.WARNING, "the next survey syncs the images", e);
            }
        }
    }

    private static boolean isAlive(Container container) {
        return ProcessId.of(container.pid()).isPresent();
    }

    /** It uses a writable volume of the service, or its image without volumes of its own. */
    static boolean duplicates(Container other, ContainerConfiguration service, String imageId) {
        List<Path> mounted = other.sources().stream().map(Path::of).toList();
        List<Path> sources = service.volumes().stream().map(v -> Path.of(v.source())).toList();
        boolean sharesData =
                service.volumes().stream()
                        .filter(ContainerVolume::isWritable)
                        .anyMatch(v -> mounted.stream().anyMatch(p -> p.startsWith(v.source())));
        return sharesData || (other.imageId().equals(imageId) && sources.containsAll(mounted));
    }

    private List<String> unreplicated(
            InstanceConfiguration instance,
            ContainerConfiguration container,
            List<String> declared) {
        List<Path> replicated =
                instance.directories().stream()
                        .map(directory -> data.toAbsolutePath().resolve(directory.path()))
                        .toList();
        Stream<String> mounted =
                container.volumes().stream()
                        .filter(ContainerVolume::isWritable)
                        .map(ContainerVolume::source)
                        .filter(
                                source ->
                                        replicated.stream().noneMatch(Path.of(source)::startsWith));
        // The engines put an anonymous volume there even if a parent directory is mounted.
        List<Path> targets = container.volumes().stream().map(v -> Path.of(v.target())).toList();
        Stream<String> anonymous =
                declared.stream().filter(path -> !targets.contains(Path.of(path))).sorted();
        return Stream.concat(mounted, anonymous)
                .filter(path -> instance.local().stream().noneMatch(Path.of(path)::startsWith))
                .toList();
    }

    private List<Container> containers(ContainerRuntime runtime)
            throws IOException, InterruptedException {
        if (failed.containsKey(runtime)) {
            throw failed.get(runtime);
        }
        if (!listed.containsKey(runtime)) {
            try {
                listed.put(runtime, engine(runtime).containers());
            } catch (IOException e) {
                failed.put(runtime, e);
                throw e;
            }
        }
        return listed.get(runtime);
    }

    private ContainerEngine engine(ContainerRuntime runtime) {
        return ContainerEngine.of(runtime, children, limit);
    }
}
