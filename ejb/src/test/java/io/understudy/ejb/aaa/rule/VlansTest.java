package io.understudy.ejb.aaa.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only values that a switch can use are stored as a VLAN. */
class VlansTest {

    @ParameterizedTest
    @CsvSource({
        "30.0, 30",
        "'30,00', 30",
        "３０, 30",
        "030, 30",
        "4094, 4094",
        "1\u00a0200, 1200",
        "1\u202f200, 1200",
        "1\u2019200, 1200",
        "'1.200,00', 1200",
        "1 200, 1 200",
        "guests, guests",
        "访客, 访客",
        "10 20, 10 20",
        "10-20, 10-20",
        "10u 20t, 10u 20t"
    })
    void readsIdsListsAndNames(String text, String stored) {
        assertEquals(Optional.of(stored), Vlans.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#N/A",
                "N/A",
                "-",
                "—",
                "无",
                "0",
                "4095",
                "-5",
                "10.5",
                "1.000",
                "1E+03",
                "1,200",
                "10\u00a020",
                "100\u00a0200",
                "1\u00a0200-1\u00a0300"
            })
    void refusesEverythingElse(String text) {
        assertEquals(Optional.empty(), Vlans.parse(text));
    }
}
