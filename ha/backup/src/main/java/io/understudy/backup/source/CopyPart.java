package io.understudy.backup.source;

import io.understudy.cluster.configuration.ReplicatedConfiguration;

/** The files of a copy, in the order of its dump: no other is ever made from one. */
enum CopyPart {
    /** The group files in force, as {@code understudy config apply -f} takes them. */
    CONFIGURATION("configuration.yaml", ReplicatedConfiguration.MAXIMUM_BYTES),
    /** The events that the node kept, one JSON object in each line, oldest first. */
    EVENTS("events.jsonl", Long.MAX_VALUE),
    /** Where and when the copy was made: {@link OwnEngine.Origin}. */
    ORIGIN("origin.json", 64 * 1024);

    private final String file;
    private final long most;

    CopyPart(String file, long most) {
        this.file = file;
        this.most = most;
    }

    /** Returns its name in a dump and in a copy. */
    String file() {
        return file;
    }

    /** Returns how many bytes it has at most; a dump with more is refused. */
    long most() {
        return most;
    }
}
