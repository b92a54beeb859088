package io.understudy.aaa.view;

/**
 * A quota and its use. Amounts are seconds for the measure {@code TIME}, and otherwise bytes.
 *
 * @param measure {@code TIME}, {@code VOLUME}, {@code INPUT} (upload) or {@code OUTPUT} (download)
 * @param period {@code DAY}, {@code WEEK}, {@code MONTH}, {@code TOTAL} or {@code
 *     SINCE_FIRST_LOGIN}
 * @param used may exceed the limit
 * @param resets when the next period begins; null if there is none
 */
public record QuotaUsage(
        String attribute, String measure, String period, long limit, long used, String resets) {}
