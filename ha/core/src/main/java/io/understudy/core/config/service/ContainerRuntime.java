package io.understudy.core.config.service;

import java.util.Locale;

/** The engine that runs a container. */
public enum ContainerRuntime {
    PODMAN,
    DOCKER;

    /** Returns the name of its command. */
    public String program() {
        return name().toLowerCase(Locale.ROOT);
    }
}
