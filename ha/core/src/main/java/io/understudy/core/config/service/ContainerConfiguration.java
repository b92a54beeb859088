package io.understudy.core.config.service;

import java.util.List;
import java.util.Optional;

/**
 * The container of a service of kind {@link ServiceKind#CONTAINER}.
 *
 * @param command replaces the image's command, unless it is empty
 * @param user {@code USER} or {@code USER:GROUP} inside the container
 * @param environmentFile a file on the host with lines {@code NAME=VALUE}
 * @param options for the engine's {@code run}, one word each
 */
public record ContainerConfiguration(
        ContainerRuntime runtime,
        String image,
        List<String> command,
        Optional<String> user,
        List<ContainerVolume> volumes,
        Optional<String> environmentFile,
        List<String> options) {

    public ContainerConfiguration {
        command = List.copyOf(command);
        volumes = List.copyOf(volumes);
        options = List.copyOf(options);
    }
}
