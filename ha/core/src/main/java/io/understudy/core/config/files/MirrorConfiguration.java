package io.understudy.core.config.files;

import java.util.List;

/**
 * The directories of an instance that are mirrored synchronously.
 *
 * @param paths absolute and normalised
 * @param size the least size of the image in bytes; 0 leaves it to the data
 * @param port the TCP port at which the active node accepts the standby
 */
public record MirrorConfiguration(List<String> paths, long size, int port) {

    /** The mirror's name among an instance's databases. */
    public static final String NAME = "mirror";

    public static final int DEFAULT_PORT = 22010;

    public MirrorConfiguration {
        paths = List.copyOf(paths);
    }
}
