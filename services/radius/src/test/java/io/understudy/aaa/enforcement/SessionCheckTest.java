package io.understudy.aaa.enforcement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.change.ChangeOutcome;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.SessionRights;
import io.understudy.aaa.policy.Throttle;
import io.understudy.aaa.quota.QuotaAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionCheckTest {

    /**
     * A step is {@code STATUS ACCESS OUTCOME REPLY}; the outcome is that of the request before it.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | DENIED FULL - Filter-Id=a, DENIED FULL SILENT Filter-Id=a        | [] []
                    false | DENIED FULL - Filter-Id=a, DENIED NONE - Filter-Id=a             | - []
                    true  | DENIED FULL - Filter-Id=a, DENIED FULL - Filter-Id=a             | [] -
                    true  | DENIED FULL - Filter-Id=a, ADMITTED FULL SILENT Filter-Id=a      | [] -
                    true  | UNKNOWN FULL - Class=a, UNMATCHED FULL - Class=a                 | - []
                    true  | ADMITTED FULL - Filter-Id=b, ADMITTED FULL DONE Filter-Id=b      | [Filter-Id = b] -
                    true  | ADMITTED FULL - Filter-Id=b, ADMITTED FULL DONE Filter-Id=a      | [Filter-Id = b] [Filter-Id = a]
                    true  | ADMITTED FULL - Filter-Id=b, ADMITTED FULL REFUSED Filter-Id=b, ADMITTED FULL SILENT Filter-Id=b | [Filter-Id = b] [] []
                    false | ADMITTED FULL - Filter-Id=b                                      | -
                    true  | ADMITTED NONE - Filter-Id=b                                      | []
                    true  | ADMITTED FULL - Filter-Id=a;Session-Timeout=5                    | -
                    true  | ADMITTED FULL - Filter-Id=a;Tunnel-Private-Group-Id=5            | []
                    true  | ADMITTED FULL - Class=a                                          | []
                    false | ADMITTED THROTTLED - Filter-Id=a, ADMITTED THROTTLED SILENT Filter-Id=a | [Filter-Id = slow] [Filter-Id = slow]
                    true  | ADMITTED THROTTLED - Filter-Id=a, ADMITTED THROTTLED DONE Filter-Id=b, ADMITTED FULL DONE Filter-Id=b | [Filter-Id = slow] - []
                    """)
    void aSessionGetsRequestsUntilItMatchesTheRules(boolean all, String steps, String expected) {
        SessionState state = check(all, "ADMITTED FULL - Filter-Id=a").first(false).state();
        List<String> requests = new ArrayList<>();
        for (String step : steps.split(", ", -1)) {
            SessionCheck.Decision decision = check(all, step).next(state);
            requests.add(decision.request().map(List::toString).orElse("-"));
            state = decision.state();
            assertEquals(state.granted(), Grant.decode(state.granted().encode()));
        }
        assertEquals(expected, String.join(" ", requests));
    }

    @Test
    void aNameThatWasNeverAdmittedIsLeftAlone() {
        SessionCheck visitor = check(true, "UNMATCHED FULL - Class=a");
        assertEquals(Optional.empty(), visitor.next(visitor.first(false).state()).request());
    }

    @Test
    void aThrottledLoginSurvivesADeviceWithoutCoa() {
        SessionCheck refused = check(true, "ADMITTED THROTTLED REFUSED Filter-Id=a");
        assertEquals(Optional.of(List.of("Filter-Id = slow")), refused.first(true).request());
        assertEquals(Optional.empty(), refused.next(refused.first(true).state()).request());
    }

    private static SessionCheck check(boolean all, String step) {
        String[] words = step.split(" ", -1);
        LoginTerms terms =
                new LoginTerms(List.of(), Optional.of(Throttle.parse("Filter-Id=slow")), List.of());
        return new SessionCheck(
                new SessionRights(
                        SessionRights.Status.valueOf(words[0]),
                        terms,
                        Throttle.parse(words[3]).attributes(),
                        true),
                QuotaAccess.valueOf(words[1]),
                all,
                true,
                Optional.of(words[2]).filter(word -> !word.equals("-")).map(ChangeOutcome::valueOf),
                Duration.ofMinutes(1));
    }
}
