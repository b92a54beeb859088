package io.understudy.core.pairing;

/**
 * A member's word on its host; the witness gives it too.
 *
 * @param wallMillis its clock when it answered, since 1970
 * @param zone its time zone
 * @param java the version of its Java
 * @param system kernel and architecture
 * @param processors how many it may use
 * @param memoryBytes how much it has; 0: not known
 * @param freeBytes what is free where its data directory is; 0: not known
 */
public record HostTraits(
        long wallMillis,
        String zone,
        String java,
        String system,
        int processors,
        long memoryBytes,
        long freeBytes) {}
