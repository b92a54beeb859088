package io.understudy.host.load;

/**
 * A shortage that slows everything on this host.
 *
 * @param factor by how much the limits of health checks are extended
 */
public record Overload(Resource resource, int factor) {
    static final int MAX_FACTOR = 10;

    public enum Resource {
        CPU,
        MEMORY,
        DISK
    }
}
