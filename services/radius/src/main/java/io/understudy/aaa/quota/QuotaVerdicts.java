package io.understudy.aaa.quota;

import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.RemainingVolume;
import io.understudy.aaa.policy.SessionTimeout;
import io.understudy.aaa.policy.Throttle;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/** Applies the balances of a user's quotas to an accepted login. */
public final class QuotaVerdicts {

    /** The reason of a login that gets no answer. */
    public static final String UNAVAILABLE = "the database of the volume quota does not answer";

    private static final Duration UNCHECKED_SESSION = Duration.ofMinutes(15);

    /** Without updates, a volume is known only when its session ends. */
    private static final Attribute UPDATES = Dictionary.parse("Acct-Interim-Interval", "300");

    private QuotaVerdicts() {}

    /** Rejects or throttles the login if a quota is used up, and tells the device what is left. */
    public static LoginVerdict limited(
            LoginVerdict verdict, List<Balance> balances, ZonedDateTime now) {
        Optional<Throttle> throttle = verdict.terms().throttle();
        Optional<Quota> denying = Balance.denying(balances, throttle.isPresent());
        if (denying.isPresent()) {
            return rejected(verdict, denying.get());
        }
        Optional<Balance> usedUp = balances.stream().filter(Balance::isUsedUp).findFirst();
        LoginVerdict limited =
                usedUp.map(
                                balance ->
                                        verdict.withAnswer(
                                                        throttle.orElseThrow()
                                                                .applyTo(verdict.answer()))
                                                .withNote(
                                                        "throttled, as "
                                                                + balance.quota().usedUpReason()))
                        .orElse(verdict);
        for (Balance balance : balances) {
            limited = withRemainder(limited, balance, now);
        }
        return limited;
    }

    private static LoginVerdict withRemainder(
            LoginVerdict verdict, Balance balance, ZonedDateTime now) {
        Quota quota = balance.quota();
        long left = quota.remaining(balance.used(), now);
        if (left > 0 && quota.type().isTime()) {
            return verdict.withAnswer(
                    SessionTimeout.limit(verdict.answer(), Duration.ofSeconds(left)));
        }
        if (left > 0 && quota.reply().isPresent()) {
            return verdict.withAnswer(
                            RemainingVolume.limit(verdict.answer(), quota.reply().get(), left))
                    .withUsual(UPDATES);
        }
        return verdict.withUsual(UPDATES);
    }

    /** Captive portals show the message, and some look for FreeRADIUS's wording. */
    private static LoginVerdict rejected(LoginVerdict verdict, Quota quota) {
        LoginVerdict rejected = verdict.turnedDown(quota.usedUpReason(), quota.rule());
        String reset =
                switch (quota.type().period()) {
                    case DAY -> "daily";
                    case WEEK -> "weekly";
                    case MONTH -> "monthly";
                    case TOTAL, SINCE_FIRST_LOGIN -> "never";
                };
        // RFC 3579 does not allow Reply-Message beside EAP-Message.
        return rejected.answer().isEmpty()
                ? rejected.withUsual(
                        Dictionary.parse(
                                "Reply-Message",
                                quota.counter()
                                        ? "Your maximum " + reset + " usage time has been reached"
                                        : quota.type().isTime()
                                                ? "Your time is used up"
                                                : "Your data is used up"))
                : rejected;
    }

    /**
     * Decides without the database. A short session bounds the time that is lost, but not the
     * volume: such a login is throttled, or else gets no answer, so that the device asks again.
     */
    public static LoginVerdict unchecked(LoginVerdict verdict) {
        LoginTerms terms = verdict.terms();
        List<Attribute> answer = verdict.answer();
        Optional<Quota> volume =
                terms.quotas().stream().filter(quota -> !quota.type().isTime()).findFirst();
        if (volume.isPresent()) {
            if (terms.throttle().isEmpty()) {
                return new LoginVerdict(
                        LoginVerdict.Outcome.UNKNOWN, UNAVAILABLE, volume.get().rule(), List.of());
            }
            answer = terms.throttle().get().applyTo(answer);
        }
        List<Balance> unused = terms.quotas().stream().map(quota -> new Balance(quota, 0)).toList();
        Optional<Quota> denying = Balance.denying(unused, terms.throttle().isPresent());
        if (denying.isPresent()) {
            return rejected(verdict, denying.get());
        }
        long seconds =
                terms.quotas().stream()
                        .filter(quota -> quota.type().isTime() && quota.limit() > 0)
                        .mapToLong(Quota::limit)
                        .reduce(UNCHECKED_SESSION.toSeconds(), Math::min);
        return verdict.withAnswer(SessionTimeout.limit(answer, Duration.ofSeconds(seconds)))
                .withNote(
                        "the %s quota was not checked, as the database did not answer"
                                .formatted(volume.isPresent() ? "volume" : "time"));
    }
}
