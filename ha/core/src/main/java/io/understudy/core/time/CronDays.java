package io.understudy.core.time;

import java.time.LocalDate;
import java.util.BitSet;

/**
 * The days of a cron expression. As in crontab(5), day of the month and day of the week are an "or"
 * if both are restricted, and an "and" if one of them has a star in it.
 */
final class CronDays {

    /** Every day. */
    static final CronDays ALL = new CronDays(all(31), all(12), all(6), false);

    /** Two cycles of weekdays and leap years, so that every step is in it. */
    private static final LocalDate BEGIN = LocalDate.of(2001, 1, 1);

    private static final LocalDate END = BEGIN.plusYears(2 * 28);

    private final BitSet ofMonth;
    private final BitSet months;
    private final BitSet ofWeek;
    private final boolean either;

    private CronDays(BitSet ofMonth, BitSet months, BitSet ofWeek, boolean either) {
        this.ofMonth = ofMonth;
        this.months = months;
        this.ofWeek = ofWeek;
        this.either = either;
    }

    static CronDays read(String ofMonth, String month, String ofWeek) throws Unreadable {
        return new CronDays(
                CronField.DAY.read(ofMonth),
                CronField.MONTH.read(month),
                CronField.WEEKDAY.read(ofWeek),
                !ofMonth.contains("*") && !ofWeek.contains("*"));
    }

    private static BitSet all(int last) {
        BitSet all = new BitSet();
        all.set(0, last + 1);
        return all;
    }

    boolean contains(LocalDate day) {
        boolean inMonth = ofMonth.get(day.getDayOfMonth());
        boolean inWeek = ofWeek.get(day.getDayOfWeek().getValue() % 7);
        return months.get(day.getMonthValue()) && (either ? inMonth || inWeek : inMonth && inWeek);
    }

    /** Returns the most days from one to the next; 0 if there are none. */
    int longestStep() {
        int longest = 0;
        LocalDate before = null;
        // Asked for each instance of a group file: most schedules repeat week by week.
        boolean weekly = !either && ofMonth.nextClearBit(1) > 31 && months.nextClearBit(1) > 12;
        LocalDate end = weekly ? BEGIN.plusWeeks(2) : END;
        for (LocalDate day = BEGIN; day.isBefore(end); day = day.plusDays(1)) {
            if (contains(day)) {
                long step = before == null ? 0 : day.toEpochDay() - before.toEpochDay();
                longest = Math.max(longest, (int) step);
                before = day;
            }
        }
        return longest;
    }
}
