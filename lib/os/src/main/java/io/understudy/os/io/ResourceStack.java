package io.understudy.os.io;

import java.util.ArrayDeque;
import java.util.Deque;

/** Closes resources in the reverse order of their creation, also if some of them fail to close. */
public final class ResourceStack implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ResourceStack.class.getName());

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    public <T extends AutoCloseable> T add(T resource) {
        resources.push(resource);
        return resource;
    }

    @Override
    public void close() {
        while (!resources.isEmpty()) {
            close(resources.pop(), System.Logger.Level.WARNING);
        }
    }

    /** Closes a resource whose failure to close has no consequence. */
    public static void closeQuietly(AutoCloseable resource) {
        close(resource, System.Logger.Level.DEBUG);
    }

    private static void close(AutoCloseable resource, System.Logger.Level level) {
        try {
            resource.close();
        } catch (Exception e) {
            LOG.log(level, resource.getClass().getName() + " failed to close", e);
        }
    }
}
