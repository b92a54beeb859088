package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.util.Optional;

/** Single services of an instance, by hand. */
public interface Services {

    /**
     * Begins to start or stop one service by hand and returns at once; the service's condition in
     * {@link Status#view} tells how it gets on.
     *
     * @return the node that acts
     * @throws RefusedException if that node does not run the service, or the stop would move it and
     *     is not confirmed; nothing was done
     */
    NodeName service(ServiceRequest command) throws RefusedException;

    /**
     * Returns a piece of a service's log, at most 64 KiB.
     *
     * @param on whose log; empty: the node where the service failed, else where it runs
     * @param lines how many of the last lines; at least 1
     * @param from the offset from which to read instead; negative: the last lines
     * @throws RefusedException if there is no such service, or its log cannot be read
     */
    ServiceLogView serviceLog(
            InstanceName instance, String service, Optional<NodeName> on, int lines, long from)
            throws RefusedException;

    /**
     * Returns a container's image on each of its nodes, and the state of the latest pull.
     *
     * @throws RefusedException if the service is no container, or a node does not answer
     */
    ImageView image(InstanceName instance, String service) throws RefusedException;

    /**
     * Starts pulling an image on each node of a container, and returns at once.
     *
     * @param image empty: the configured one
     * @throws RefusedException as {@link #image}, or while another image is being pulled
     */
    ImageView pullImage(InstanceName instance, String service, Optional<String> image)
            throws RefusedException;
}
