package io.understudy.aaa.policy;

import io.understudy.aaa.settings.RadiusKeys;

/**
 * How many users a server holds in memory.
 *
 * @param users the number of names
 * @param bytes the heap that their rows may take
 */
public record UserLimit(int users, long bytes) {

    public static final int DEFAULT_USERS = Integer.parseInt(RadiusKeys.MAX_USERS.defaultValue());

    static final UserLimit NONE = new UserLimit(Integer.MAX_VALUE, Long.MAX_VALUE / 2);

    /** While every user changes at once, the old and the new rows are both in memory. */
    private static final int HEAP_PERCENT = 30;

    /** Returns the limit for a JVM with this maximum heap. */
    public static UserLimit forHeap(int users, long heapBytes) {
        return new UserLimit(users, heapBytes / 100 * HEAP_PERCENT);
    }
}
