package io.understudy.storage.data;

/** The retention of a copy that a new one replaces. */
public enum Retention {
    /** It holds nothing that the primary lacks, and is deleted. */
    NONE,
    /**
     * It may differ from the primary, but not by a write that the pair has acknowledged. It is set
     * aside until the next such copy replaces it, or a rebuild needs its space.
     */
    LATEST,
    /** It may hold acknowledged writes, and is set aside until an operator drops it. */
    PERMANENT
}
