package io.understudy.core.config.change;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.service.ServiceFacts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Divides an instance's configuration into the parts that can fail on their own. */
public final class InstanceSettings {

    private static final String DATABASES = "databases";
    private static final String ADDRESSES = "addresses";
    private static final String HOOKS = "hooks";

    private InstanceSettings() {}

    /** Returns the settings of each part, comparable with {@code equals}, by the part's key. */
    public static Map<String, Object> of(InstanceConfiguration instance) {
        Map<String, Object> parts = new HashMap<>();
        instance.services().forEach(one -> parts.put(service(one.name()), one));
        parts.put(DATABASES, instance.databases());
        parts.put(ADDRESSES, instance.addresses());
        parts.put(HOOKS, instance.hooks());
        return parts;
    }

    /** Returns the key of a service, as a diff of two configurations shows it. */
    public static String service(String name) {
        return "services[" + name + "]";
    }

    /**
     * Returns the parts whose settings can make a service, a database or another step of a start
     * fail.
     */
    public static List<String> behindFailure(Optional<String> service, boolean database) {
        return service.map(
                        name ->
                                List.of(
                                        name.equals(ServiceFacts.ADDRESSES)
                                                ? ADDRESSES
                                                : service(name)))
                .orElse(database ? List.of(DATABASES) : List.of(ADDRESSES, HOOKS));
    }
}
