package io.understudy.access.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.access.account.model.ApiToken;
import io.understudy.access.role.Role;
import io.understudy.core.alarm.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenFaultsTest {

    private static final Instant CREATED = Instant.parse("2027-01-01T00:00:00Z");

    private static List<Fault> faults(int lifetimeDays, int day) {
        ApiToken token =
                new ApiToken(
                        "night job",
                        Role.OPERATOR,
                        List.of(),
                        "c0ffee",
                        "li.wei",
                        CREATED.toString(),
                        CREATED.plus(Duration.ofDays(lifetimeDays)).toString(),
                        true);
        return TokenFaults.of(List.of(token), CREATED.plus(Duration.ofDays(day)));
    }

    @ParameterizedTest
    @CsvSource({"90, 75, 0", "90, 76, 1", "90, 91, 1", "90, 105, 0", "1, 0, 0", "14, 13, 0"})
    void onlyALongLivedTokenIsAFaultAroundItsExpiry(int lifetimeDays, int day, int count) {
        assertEquals(count, faults(lifetimeDays, day).size());
    }

    @Test
    void theFaultQuotesTheNameAndOmitsOwnerRoleAndHash() {
        Fault fault = faults(90, 80).get(0);
        assertTrue(fault.next().toString().endsWith("access tokens remove 'night job'"));
        assertEquals(
                List.of("night job", "2027-04-01T00:00:00Z", "'night job'"), fault.what().values());
    }
}
