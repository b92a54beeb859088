package io.understudy.node.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.address.Arrival;
import io.understudy.core.address.Confirmation;
import io.understudy.core.address.WireReport;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressFaultsTest {

    private static final VirtualAddress ADDRESS =
            VirtualAddress.parse("10.77.0.100/24 dev eth0").orElseThrow();
    private static final NodeName BETA = NodeName.of("beta");
    private static final String MAC = "02:00:00:00:00:09";
    private static final Optional<ByHand> ON_BETA =
            Optional.of(new ByHand(BETA, ADDRESS.address(), "10.77.0.100/24 dev eth0"));

    private final AddressFaults faults = new AddressFaults(NodeName.of("alpha"));
    private Arrival arrival = Arrival.at(second(10));

    private static Moment second(int number) {
        return new Moment(Duration.ofSeconds(number).toNanos());
    }

    private List<String> codes(int now, WireReport.Rival... claims) {
        return faults.of(ADDRESS, arrival, List.of(claims), second(now).nanos()).stream()
                .map(Fault::code)
                .toList();
    }

    private static WireReport.Rival claim(int time) {
        return new WireReport.Rival(ADDRESS, MAC, true, second(time).nanos());
    }

    private Confirmation find(Confirmation.Verdict verdict, int time) {
        Confirmation finding = new Confirmation(verdict, Optional.of(BETA), Optional.of(MAC), "");
        arrival = arrival.found(finding, second(time)).arrival();
        return finding;
    }

    @ParameterizedTest
    @CsvSource({
        "UNHEARD, false, ADDRESS_UNHEARD",
        "ELSEWHERE, false, ADDRESS_ELSEWHERE",
        "ELSEWHERE, true, ADDRESS_ELSEWHERE_MEMBER"
    })
    void anUnreachedAddressIsAFaultUntilItIsConfirmed(
            Confirmation.Verdict verdict, boolean byHand, String code) {
        find(verdict, 11);
        faults.unreached(ADDRESS, find(verdict, 15), byHand ? ON_BETA : Optional.empty());
        find(Confirmation.Verdict.UNKNOWN, 16);
        assertEquals(List.of(code), codes(16));
        find(Confirmation.Verdict.CONFIRMED, 17);
        assertEquals(List.of(), codes(17));
    }

    @Test
    void aConflictEndsAMinuteAfterTheLastClaim() {
        faults.claimed(ADDRESS, Optional.empty(), false);
        assertEquals(List.of("ADDRESS_DUPLICATE"), codes(68, claim(9)));
        faults.claimed(ADDRESS, ON_BETA, true);
        assertEquals(List.of("ADDRESS_DUPLICATE_MEMBER"), codes(68, claim(9)));
        assertEquals(List.of(), codes(69, claim(9)));
    }

    @Test
    void theFormerHolderIsAConflictOnlyIfItAnswersAfterTheMove() {
        faults.claimed(ADDRESS, Optional.empty(), true);
        assertEquals(List.of(), codes(12, claim(9)));
        assertEquals(List.of("ADDRESS_DUPLICATE"), codes(12, claim(11)));
    }
}
