package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerCommandsTest {
    @ParameterizedTest
    @CsvSource({
        "docker run --rm nms, docker",
        "/usr/bin/docker --context default container start -a nms, docker",
        "sudo -u nms docker compose -f nms.yaml up, docker",
        "sh -c cd /srv&&docker-compose up, docker-compose",
        "env A=1 podman run nms, podman",
        "podman run --cgroups=split nms,",
        "podman run --cgroups split nms,",
        "sh -c docker ps; nms run,",
        "/opt/docker/exporter run,",
        "nms --engine=docker start,"
    })
    void onlyCommandsWhoseContainerEscapesAreRecognised(String line, String engine) {
        assertEquals(Optional.ofNullable(engine), ContainerCommands.engine(line));
    }

    @Test
    void agentsAreRecognisedByName() {
        assertEquals(
                Optional.of("podman"), ContainerCommands.engineOfAgent("ocf:heartbeat:podman"));
        assertEquals(Optional.empty(), ContainerCommands.engineOfAgent("ocf:heartbeat:nginx"));
    }
}
