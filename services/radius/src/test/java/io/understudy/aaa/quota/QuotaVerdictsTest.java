package io.understudy.aaa.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.policy.Throttle;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests login verdicts for given balances, and actions on running sessions. */
class QuotaVerdictsTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-23T12:00Z");

    private static LoginVerdict accepted(
            String attribute, String value, String throttle, String reply) {
        Quota quota = Quota.parse(QuotaType.named(attribute).orElseThrow(), value, "");
        return new LoginVerdict(
                LoginVerdict.Outcome.ACCEPTED,
                "the password is right",
                "",
                reply == null ? List.of() : Throttle.parse(reply).attributes(),
                Optional.empty(),
                new LoginTerms(
                        List.of(quota),
                        Optional.ofNullable(throttle).map(Throttle::parse),
                        List.of()));
    }

    private static String shown(LoginVerdict verdict) {
        return verdict.outcome() == LoginVerdict.Outcome.UNKNOWN
                ? "no answer"
                : Stream.concat(
                                Stream.of(LoginReasons.read(verdict.why(), false).code()),
                                verdict.answer().stream()
                                        .map(Dictionary::shown)
                                        .filter(
                                                line ->
                                                        !line.matches(
                                                                "(Reply-Message|Acct-Interim).*")))
                        .collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Max-All-Octets | 100 -> Mikrotik-Total-Limit | 99 | | | RIGHT; Mikrotik-Total-Limit = 1
                    Max-All-Octets | 100 -> Mikrotik-Total-Limit | 100 | | | VOLUME_QUOTA
                    Max-All-Octets | 100 -> Mikrotik-Total-Limit | 0 | | Mikrotik-Total-Limit = 70 | RIGHT; Mikrotik-Total-Limit = 70
                    Max-All-Octets | 100 -> Mikrotik-Total-Limit | 0 | | Mikrotik-Total-Limit = 1; Mikrotik-Total-Limit-Gigawords = 1 | RIGHT; Mikrotik-Total-Limit = 100
                    Max-Daily-Output-Octets | 8589934597 -> mikrotik-xmit-limit | 0 | | | RIGHT; Mikrotik-Xmit-Limit = 5; Mikrotik-Xmit-Limit-Gigawords = 2
                    Max-All-Octets | 8589934597 -> Port-Limit | 0 | | | RIGHT; Port-Limit = 4294967295
                    Max-All-Octets | 100 | 100 | Cisco-AVPair = ip:qos=slow | Cisco-AVPair = ip:qos=fast; Cisco-AVPair = ip:inacl=in | THROTTLED; Cisco-AVPair = ip:inacl=in; Cisco-AVPair = ip:qos=slow
                    Max-Daily-Session | 100 | 100 | Filter-Id = slow | | THROTTLED; Filter-Id = slow
                    Expire-After | 100 | 100 | Filter-Id = slow | | QUOTA
                    """)
    void aLoginGetsWhatIsLeft(
            String attribute,
            String value,
            long used,
            String throttle,
            String reply,
            String expected) {
        LoginVerdict login = accepted(attribute, value, throttle, reply);
        List<Balance> balances = List.of(new Balance(login.terms().quotas().get(0), used));
        assertEquals(expected, shown(QuotaVerdicts.limited(login, balances, NOW)));
    }

    @ParameterizedTest
    @CsvSource({
        "Max-All-Octets, 100, , no answer",
        "Max-All-Octets, 100, Filter-Id = slow, VOLUME_UNCHECKED; Filter-Id = slow; Session-Timeout = 900",
        "Max-All-Session, 100, , QUOTA_UNCHECKED; Session-Timeout = 100",
        "Max-All-Session, 0, , QUOTA"
    })
    void withoutTheDatabaseNoVolumeIsGivenAtFullSpeed(
            String attribute, String value, String throttle, String expected) {
        assertEquals(
                expected,
                shown(QuotaVerdicts.unchecked(accepted(attribute, value, throttle, null))));
    }
}
