package io.understudy.node.container;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.core.config.service.ContainerRuntime;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.host.process.Launch;
import io.understudy.json.Json;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The commands of Podman or Docker that start no container. Each blocks for at most {@code limit},
 * and throws an {@link IOException} with the engine's own error.
 */
public record ContainerEngine(ContainerRuntime runtime, Runner runner, Duration limit) {

    /** Marks the lines of a result, as the engines' warnings arrive on the same stream. */
    private static final String RESULT = "= ";

    private static final String IMAGE_FORMAT = "[{{json .ID}},{{json .Config.Volumes}}]";
    private static final String CONTAINER_FORMAT =
            "[{{json .ID}},{{json .Name}},{{json .Image}},{{.State.Pid}},"
                    + "{{json .Config.StopSignal}},{{json .HostConfig.RestartPolicy.Name}},"
                    + "{{json .Mounts}},{{json .State.Status}}]";
    private static final Pattern NOT_FOUND =
            Pattern.compile("(?i)no such (image|container|object)|image not known");

    /** Keeps the output of one command within what is read of it. */
    private static final int INSPECTED_AT_ONCE = 20;

    private static final Pattern DAMAGED =
            Pattern.compile("checksum|EOF|layer not known|invalid argument|no such file");

    private static final int SHORT_ID_LENGTH = 12;

    /** Runs a short command. */
    @FunctionalInterface
    public interface Runner {
        CommandResult run(Launch launch, Duration limit) throws IOException, InterruptedException;
    }

    /**
     * An image on this host.
     *
     * @param volumes the paths that it declares as volumes
     */
    record Image(String id, List<String> volumes) {}

    /**
     * A container on this host.
     *
     * @param pid of its main process; 0 if the engine has not started one
     * @param stopSignal a number, or a name without SIG
     * @param restarts whether it has a restart policy
     * @param sources the paths of the host that it mounts
     * @param exited whether the engine has noticed its end
     */
    public record Container(
            String id,
            String name,
            String imageId,
            long pid,
            String stopSignal,
            boolean restarts,
            List<String> sources,
            boolean exited) {}

    /** Returns an engine whose commands belong to no instance. */
    static ContainerEngine of(ContainerRuntime runtime, Children children, Duration limit) {
        return new ContainerEngine(
                runtime, (launch, most) -> children.run(launch, "", most), limit);
    }

    /** Returns the name of a service's container. Several nodes may share a host's engine. */
    public static String containerName(NodeName node, InstanceName instance, String service) {
        return namePrefix(node) + instance + "." + service;
    }

    static String namePrefix(NodeName node) {
        return "understudy." + node + ".";
    }

    /** Returns an image's ID as the engines list it. */
    static String shortId(String id) {
        return id.substring(0, Math.min(id.length(), SHORT_ID_LENGTH));
    }

    /** Returns the image of that name; empty if this host does not have it. */
    Optional<Image> image(String name) throws IOException, InterruptedException {
        return query(List.of("image", "inspect"), IMAGE_FORMAT, List.of(name)).stream()
                .map(
                        row ->
                                new Image(
                                        imageId(row.path(0)),
                                        row.path(1)
                                                .propertyStream()
                                                .map(Map.Entry::getKey)
                                                .toList()))
                .findFirst();
    }

    /** Returns the container of that name; empty if there is none. */
    public Optional<Container> container(String name) throws IOException, InterruptedException {
        return inspect(List.of(name)).stream().findFirst();
    }

    /** Returns all containers, also stopped ones. */
    List<Container> containers() throws IOException, InterruptedException {
        List<String> ids =
                run(List.of("ps", "--all", "--quiet"), false)
                        .lines()
                        .filter(line -> line.matches("[0-9a-f]{12,}"))
                        .toList();
        List<Container> all = new ArrayList<>();
        for (int i = 0; i < ids.size(); i += INSPECTED_AT_ONCE) {
            List<String> some = ids.subList(i, Math.min(ids.size(), i + INSPECTED_AT_ONCE));
            try {
                all.addAll(inspect(some));
            } catch (PhrasedIOException e) {
                if (isTimeout(e)) {
                    throw e;
                }
                for (String id : some) {
                    all.addAll(inspectOrName(id));
                }
            }
        }
        return all;
    }

    /** A container that a power loss has damaged cannot be inspected, and does not run. */
    private List<Container> inspectOrName(String id) throws IOException, InterruptedException {
        try {
            return inspect(List.of(id));
        } catch (PhrasedIOException damaged) {
            if (isTimeout(damaged)) {
                throw damaged;
            }
            return query(List.of("ps", "--all", "--filter=id=" + id), "\"{{.Names}}\"", List.of())
                    .stream()
                    .map(
                            name ->
                                    new Container(
                                            id,
                                            name.asText(),
                                            "?",
                                            0,
                                            "TERM",
                                            false,
                                            List.of(),
                                            false))
                    .toList();
        }
    }

    private static boolean isTimeout(IOException e) {
        return Phrase.cause(e).find("container.engine-late").isPresent();
    }

    /** Writes the images to disk, which the engines leave to the kernel. */
    void syncImages() throws IOException, InterruptedException {
        String root =
                runtime == ContainerRuntime.PODMAN
                        ? "{{json .Store.GraphRoot}}"
                        : "{{json .DockerRootDir}}";
        for (JsonNode directory : query(List.of("info"), root, List.of())) {
            DurableFile.syncFileSystem(Path.of(directory.asText()));
        }
    }

    /**
     * Reads a whole image, and returns the engine's error if its files do not match their
     * checksums.
     */
    Optional<String> damage(String imageId) throws IOException, InterruptedException {
        CommandResult result =
                runner.run(
                        new Launch(
                                runtime.program() + " save",
                                List.of(
                                        "/bin/sh",
                                        "-c",
                                        "exec \"$0\" save \"$1\" >/dev/null",
                                        runtime.program(),
                                        imageId),
                                Map.of(),
                                true,
                                Path.of("/"),
                                Path.of("/dev/null"),
                                Optional.empty()),
                        limit);
        return Optional.of(result.lastLine())
                .filter(error -> !result.succeeded() && DAMAGED.matcher(error).find());
    }

    /** Kills and removes a container with its anonymous volumes; it need not exist. */
    public void remove(String container) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("rm", "--force", "--volumes"));
        if (runtime == ContainerRuntime.PODMAN) {
            arguments.add("--time=0");
        }
        arguments.add(container);
        try {
            run(arguments, true);
        } catch (PhrasedIOException e) {
            if (!e.getMessage().matches(".*(unknown flag|rm --help).*")
                    || !arguments.remove("--time=0")) {
                throw e;
            }
            // Podman 3 lacks the option.
            run(arguments, true);
        }
    }

    /** Fetches an image from its registry. */
    void pull(String image) throws IOException, InterruptedException {
        run(List.of("pull", "--quiet", image), false);
        syncImages();
    }

    /** Returns whether Docker's daemon has systemd create its control groups. */
    public boolean usesSystemd() throws IOException, InterruptedException {
        List<JsonNode> rows = query(List.of("info"), "{{json .CgroupDriver}}", List.of());
        return rows.stream().anyMatch(driver -> driver.asText().equals("systemd"));
    }

    private List<Container> inspect(List<String> names) throws IOException, InterruptedException {
        return query(List.of("container", "inspect"), CONTAINER_FORMAT, names).stream()
                .map(ContainerEngine::container)
                .toList();
    }

    private static Container container(JsonNode row) {
        String signal = row.path(4).asText("").replaceFirst("^SIG", "");
        return new Container(
                row.path(0).asText(),
                row.path(1).asText().replaceFirst("^/", ""),
                imageId(row.path(2)),
                row.path(3).asLong(),
                signal.isEmpty() ? "TERM" : signal,
                !List.of("", "no", "never").contains(row.path(5).asText("")),
                row.path(6)
                        .valueStream()
                        .filter(mount -> mount.path("Type").asText().equals("bind"))
                        .map(mount -> mount.path("Source").asText())
                        .toList(),
                List.of("exited", "stopped").contains(row.path(7).asText("")));
    }

    private static String imageId(JsonNode id) {
        return id.asText().replaceFirst("^sha256:", "");
    }

    /** Returns a row for each of the objects that exist. */
    private List<JsonNode> query(List<String> command, String format, List<String> objects)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(command);
        arguments.add("--format=" + RESULT + format);
        arguments.addAll(objects);
        List<JsonNode> rows = new ArrayList<>();
        for (String line : run(arguments, true).lines().toList()) {
            if (line.startsWith(RESULT)) {
                rows.add(Json.LENIENT.readTree(line.substring(RESULT.length())));
            }
        }
        return rows;
    }

    private String run(List<String> arguments, boolean mayBeMissing)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(runtime.program()));
        command.addAll(arguments);
        String name =
                String.join(
                        " ", command.stream().takeWhile(word -> !word.startsWith("-")).toList());
        CommandResult result =
                runner.run(
                        new Launch(
                                name,
                                command,
                                Map.of(),
                                true,
                                Path.of("/"),
                                Path.of("/dev/null"),
                                Optional.empty()),
                        limit);
        if (result.timedOut()) {
            throw new PhrasedIOException("container.engine-late", name, limit.toSeconds());
        }
        if (!result.succeeded() && !(mayBeMissing && NOT_FOUND.matcher(result.output()).find())) {
            String error =
                    result.output()
                            .lines()
                            .filter(line -> !line.isBlank() && !line.startsWith(RESULT))
                            .reduce("", (earlier, later) -> later);
            throw new PhrasedIOException("container.engine-failed", name, error);
        }
        return result.output();
    }
}
