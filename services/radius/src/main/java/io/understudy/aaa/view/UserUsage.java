package io.understudy.aaa.view;

import java.util.List;

/**
 * A user's quotas, and the usage since the first of the month.
 *
 * @param access what the quotas allow: {@code FULL}, {@code THROTTLED} or {@code NONE}
 * @param monthInput bytes from the user
 * @param monthOutput bytes to the user
 * @param account the name under which all spellings of the user count
 * @param renewed when all usage last started at zero; null if never
 */
public record UserUsage(
        String user,
        String access,
        List<QuotaUsage> quotas,
        long monthSeconds,
        long monthInput,
        long monthOutput,
        String account,
        String renewed) {}
