package io.understudy.node.service;

import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.ContainerRuntime;
import io.understudy.host.process.ControlGroup;
import io.understudy.node.container.EnvironmentFile;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the command that runs a container in the foreground, and the files that it reads.
 *
 * @param name of the container
 * @param directory holds those files; only the node's user can enter it
 */
record ContainerLaunch(ContainerConfiguration container, String name, Path directory) {

    /**
     * Docker's daemon may carry out a start long after its client was killed. So the container
     * mounts a file that exists only while the client lives. The runtime mounts it after it has
     * entered the control group, which the client shares: the guard either reaches the new process
     * there, or the start fails.
     */
    private static final String DOCKER_RUN =
            "exec 9</dev/null; exec docker run \"--mount=type=bind,readonly,"
                    + "source=/proc/$$/fdinfo/9,target=/.understudy-lease\" \"$@\"";

    /**
     * Writes the files, and returns the command.
     *
     * @param group where the engine's client and the container are to run
     * @param variables of the service; they replace those of the environment file
     * @param passwordFiles are mounted at their own paths
     */
    List<String> prepare(
            ControlGroup group, Map<String, String> variables, List<Path> passwordFiles)
            throws IOException {
        clear();
        Files.createDirectories(directory.getParent());
        PrivateFiles.directory(directory);
        Files.createFile(startToken());
        List<String> command = new ArrayList<>(engine(group));
        command.addAll(
                List.of(
                        "--name=" + name,
                        "--rm",
                        "--network=host",
                        "--restart=no",
                        "--pull=never",
                        "--no-healthcheck",
                        "--log-driver=none",
                        "--env-file=" + writeEnvironment(variables)));
        for (int i = 0; i < passwordFiles.size(); i++) {
            // A copy, because the container's user may be another one than the node's.
            Path copy = directory.resolve("password-" + i);
            DurableFile.publish(copy, Files.readString(passwordFiles.get(i)), DurableFile.READABLE);
            command.add("--volume=" + copy + ":" + passwordFiles.get(i).toAbsolutePath() + ":ro,z");
        }
        container.volumes().forEach(volume -> command.add("--volume=" + volume));
        container.user().ifPresent(user -> command.add("--user=" + user));
        command.addAll(container.options());
        command.add(container.image());
        command.addAll(container.command());
        // A group that gives controllers to the container may have no process of its own.
        ControlGroup client = new ControlGroup(group.directory().resolve("engine"));
        client.make();
        return client.enter(command);
    }

    private List<String> engine(ControlGroup group) {
        if (container.runtime() == ContainerRuntime.PODMAN) {
            return List.of(
                    "podman",
                    "run",
                    "--cgroups=split",
                    "--sdnotify=ignore",
                    "--volume=" + startToken() + ":/.understudy-lease:ro");
        }
        Path parent = ControlGroup.mount().orElseThrow().relativize(group.directory());
        boolean slice = parent.getNameCount() == 1;
        return List.of(
                "/bin/sh",
                "-c",
                DOCKER_RUN,
                "docker",
                "--cgroup-parent=" + (slice ? "" : "/") + parent);
    }

    /** In a file, so that no value is in the process list or changes what the client does. */
    private Path writeEnvironment(Map<String, String> variables) throws IOException {
        Map<String, String> all = new TreeMap<>();
        if (container.environmentFile().isPresent()) {
            all.putAll(EnvironmentFile.read(Path.of(container.environmentFile().get())));
        }
        all.putAll(variables);
        StringBuilder text = new StringBuilder();
        all.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        Path file = directory.resolve("environment");
        DurableFile.publish(file, text.toString(), DurableFile.PRIVATE);
        return file;
    }

    /**
     * Podman mounts this file, which exists only during the node's own start. So {@code podman
     * start} and {@code restart} fail, which would leave the control group.
     */
    Path startToken() {
        return directory.resolve("start-token");
    }

    /** Deletes the files. */
    void clear() throws IOException {
        DurableFile.removeTree(directory);
    }
}
