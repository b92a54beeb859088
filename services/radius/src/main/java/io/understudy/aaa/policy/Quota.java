package io.understudy.aaa.policy;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * A limit on a user's time or data volume.
 *
 * @param limit in seconds or bytes
 * @param reply the attribute that tells the device how much of a volume is left
 * @param rule the row that sets it
 * @param counter whether the row has the form of a FreeRADIUS counter's
 */
public record Quota(
        QuotaType type, long limit, Optional<String> reply, String rule, boolean counter) {

    /** Separates the limit from the reply attribute in a row's value. */
    private static final String ARROW = "->";

    public Quota(QuotaType type, long limit, Optional<String> reply, String rule) {
        this(type, limit, reply, rule, false);
    }

    Quota asCounter() {
        return new Quota(type, limit, reply, rule, true);
    }

    /** Returns this quota with a higher limit. */
    public Quota plus(long amount) {
        return new Quota(
                type, limit + Math.min(amount, Long.MAX_VALUE - limit), reply, rule, counter);
    }

    /**
     * Parses a row's value, such as {@code 3600} or {@code 1000000 -> Mikrotik-Total-Limit}.
     *
     * @throws IllegalArgumentException with the cause
     */
    public static Quota parse(QuotaType type, String value, String rule) {
        int arrow = type.isTime() ? -1 : value.indexOf(ARROW);
        String number = (arrow < 0 ? value : value.substring(0, arrow)).strip();
        Optional<String> reply =
                arrow < 0
                        ? Optional.empty()
                        : Optional.of(
                                RemainingVolume.attribute(
                                        value.substring(arrow + ARROW.length()).strip()));
        try {
            long limit =
                    type.isTime()
                            ? Integer.toUnsignedLong(Integer.parseUnsignedInt(number))
                            : Long.parseUnsignedLong(number);
            return new Quota(type, limit < 0 ? Long.MAX_VALUE : limit, reply, rule);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + number + "' is not a number of " + unit(type), e);
        }
    }

    /** Returns the value of a row with this limit and reply attribute. */
    public static String value(String limit, Optional<String> reply) {
        return limit + reply.map(name -> " " + ARROW + " " + name).orElse("");
    }

    private static String unit(QuotaType type) {
        return type.isTime() ? "seconds" : "bytes";
    }

    /** Returns the reason of a login that this quota rejects. */
    public String usedUpReason() {
        return "the %s quota %s of %s %s is used up"
                .formatted(type.isTime() ? "time" : "volume", type.attribute(), limit, unit(type));
    }

    /** Returns how much a session that starts now may use; zero if the quota is used up. */
    public long remaining(long used, ZonedDateTime now) {
        long left = Math.max(0, limit - used);
        if (left == 0 || !type.isTime()) {
            return left;
        }
        // A session that reaches the next period continues on that period's quota.
        return type.period()
                .end(now)
                .map(next -> Duration.between(now.toInstant(), next).toSeconds())
                .filter(untilReset -> untilReset <= left)
                .map(untilReset -> untilReset + limit)
                .orElse(left);
    }
}
