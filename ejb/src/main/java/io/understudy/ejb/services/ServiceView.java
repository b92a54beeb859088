package io.understudy.ejb.services;

import java.util.List;

/**
 * The state of a built-in service.
 *
 * @param managed false if it runs from a properties file
 * @param instance while it is disabled: the one that enabling would use; null if there is none
 * @param addresses the virtual addresses at which clients reach it
 * @param addressRequired whether it can only be enabled with a new virtual address
 * @param instances those to which it could be added
 * @param nodes those that run it, and those on which it has not stopped yet
 * @param redundant whether the standby could take its instance over now
 * @param authority whether a CA was created for it
 * @param certificateExpires of its server certificate, in ISO 8601; null without one
 * @param process its name among the services of its instance; null while it is disabled
 */
public record ServiceView(
        String name,
        ServiceState state,
        boolean enabled,
        boolean managed,
        String instance,
        List<String> addresses,
        boolean addressRequired,
        List<String> instances,
        List<ServiceNode> nodes,
        boolean redundant,
        boolean authority,
        String certificateExpires,
        String process) {

    /** The state of a service, or of its process on one node. */
    public enum ServiceState {
        DISABLED,
        /** It has not passed its health check with the current settings yet. */
        STARTING,
        RUNNING,
        FAILED,
        /** Only of a node. */
        UNREACHABLE,
        /** Only of a node. */
        STOPPING
    }

    /**
     * The service on one node.
     *
     * @param detail the problem or warning; empty if there is none
     */
    public record ServiceNode(String node, ServiceState state, String detail) {}
}
