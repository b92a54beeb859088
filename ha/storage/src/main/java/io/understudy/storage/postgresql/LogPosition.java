package io.understudy.storage.postgresql;

/**
 * A position in PostgreSQL's write-ahead log, counted in bytes.
 *
 * @param value unsigned
 */
record LogPosition(long value) implements Comparable<LogPosition> {

    static final long PAGE = 8192;

    /** Header of a page, and of the first page of a segment (xlog_internal.h). */
    static final long PAGE_HEADER = 24;

    static final long SEGMENT_HEADER = 40;

    /** Record header 24, data header 2, checkpoint 88 (xlogrecord.h, pg_control.h). */
    private static final long CHECKPOINT_RECORD = 24 + 2 + 88;

    static LogPosition parse(String text) {
        int slash = text.indexOf('/');
        if (slash <= 0) {
            throw new IllegalArgumentException(
                    "log position '" + text + "' is not of the form X/Y");
        }
        return new LogPosition(
                (Long.parseLong(text.substring(0, slash), 16) << 32)
                        | Long.parseLong(text.substring(slash + 1), 16));
    }

    /**
     * Returns where a file of the log begins.
     *
     * @param file the last 16 digits of its name; what is before them is the timeline
     * @param segment how many bytes each file has
     */
    static LogPosition beginOf(String file, long segment) {
        return new LogPosition(
                (Long.parseLong(file.substring(0, 8), 16) << 32)
                        + Long.parseLong(file.substring(8), 16) * segment);
    }

    /**
     * Returns where the checkpoint record that begins here ends.
     *
     * @param segment how many bytes each file of the log has
     */
    LogPosition afterCheckpoint(long segment) {
        long end = value + CHECKPOINT_RECORD;
        long next = (value / PAGE + 1) * PAGE;
        if (end > next) {
            end += next % segment == 0 ? SEGMENT_HEADER : PAGE_HEADER;
        }
        return new LogPosition((end + 7) / 8 * 8);
    }

    boolean isAfter(LogPosition other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(LogPosition other) {
        return Long.compareUnsigned(value, other.value);
    }

    @Override
    public String toString() {
        return String.format("%X/%X", value >>> 32, value & 0xFFFFFFFFL);
    }
}
