package io.understudy.node.service;

import io.understudy.core.instance.InstanceName;
import java.nio.file.Path;

/** Where the output of services is kept. */
public final class ServiceLog {

    /** Before a database's name, selects that database's log. No service has such a name. */
    public static final String DATABASE = "database:";

    private ServiceLog() {}

    /** Returns the log of a service below the data directory; it need not exist. */
    public static Path file(Path data, InstanceName instance, String service) {
        String name =
                service.startsWith(DATABASE)
                        ? "database-" + instance + "-" + service.substring(DATABASE.length())
                        : instance + "-" + service;
        return data.resolve("logs").resolve(name.replaceAll("[^A-Za-z0-9._-]", "_") + ".log");
    }
}
