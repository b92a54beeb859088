package io.understudy.core.view;

/**
 * A member's host by its own word. Everything but the name is null where it did not answer.
 *
 * @param name of the member
 * @param clockAheadMillis how far its clock is ahead of the one of the node that was asked
 * @param zone its time zone
 * @param java the version of its Java
 * @param system kernel and architecture
 * @param processors how many it may use
 * @param memoryBytes how much it has
 * @param freeBytes what is free where its data directory is
 */
public record HostView(
        String name,
        Long clockAheadMillis,
        String zone,
        String java,
        String system,
        Integer processors,
        Long memoryBytes,
        Long freeBytes) {}
