package io.understudy.core.view;

import java.util.List;

/**
 * Two hosts side by side, before they become a pair.
 *
 * @param home node where the instance belongs
 * @param backup node that is to take over
 * @param rows what was compared, in the order in which it is read
 * @param blocked whether something must be mended first
 */
public record ComparisonView(String home, String backup, List<Row> rows, boolean blocked) {

    /** Copies the list. */
    public ComparisonView {
        rows = List.copyOf(rows);
    }

    /**
     * One thing that was compared.
     *
     * @param what its name; faces have the words {@code pairing.what-NAME} and, where it does not
     *     fit, {@code pairing.why-NAME}
     * @param home as the home node says; null: not known
     * @param backup the same of the other one; of {@code clock} milliseconds ahead of the node that
     *     was asked, of {@code disk}, {@code memory} bytes
     * @param level FITS, WARN (can be paired all the same) or BLOCKS
     * @param node where it is to be mended; null where it fits
     * @param mend the command to type there; null: none would do
     */
    public record Row(
            String what, String home, String backup, String level, String node, String mend) {}
}
