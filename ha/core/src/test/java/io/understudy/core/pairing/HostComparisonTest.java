package io.understudy.core.pairing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.pairing.HostComparison.Side;
import io.understudy.core.pairing.HostComparison.Sought;
import io.understudy.core.view.ComparisonView;
import io.understudy.core.view.ComparisonView.Row;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostComparisonTest {

    private static final long GIGABYTE = 1_000_000_000L;
    private static final Side ALPHA = side("alpha", "1.4.0", 0, 412, "18.6", 100);

    private static Side side(
            String node, String version, long ahead, long free, String postgresql, long data) {
        HostTraits traits =
                new HostTraits(0, "Asia/Seoul", "17.0.12", "Linux", 4, GIGABYTE, free * GIGABYTE);
        return new Side(
                node,
                version,
                traits,
                ahead,
                new ServingTraits(postgresql, "postgres", data * GIGABYTE, List.of(5432), null));
    }

    private static Row row(ComparisonView view, String what) {
        return view.rows().stream().filter(r -> r.what().equals(what)).findFirst().orElseThrow();
    }

    @Test
    void twoThatAreAlikeFit() {
        Side beta = side("beta", "1.4.0", 900, 890, "18.6", 0);
        ComparisonView view =
                HostComparison.of(
                        ALPHA,
                        beta,
                        List.of(5433),
                        Optional.of(new Sought("10.77.0.100", Optional.empty())));
        assertFalse(view.blocked());
        assertTrue(view.rows().stream().allMatch(r -> r.level().equals("FITS")), view::toString);
    }

    @Test
    void whatDiffersIsNamedWithTheCommandThatMendsIt() {
        Side beta = side("beta", "1.4.1", -41_000, 119, "16.4", 0);
        ComparisonView view =
                HostComparison.of(
                        ALPHA,
                        beta,
                        List.of(5432),
                        Optional.of(new Sought("10.77.0.100", Optional.of("02:00:00:00:00:09"))));
        assertTrue(view.blocked());
        assertEquals("WARN", row(view, "understudy").level());
        assertEquals("WARN", row(view, "clock").level());
        assertEquals("BLOCKS", row(view, "disk").level());
        assertEquals("BLOCKS", row(view, "address").level());
        Row postgresql = row(view, "postgresql");
        assertEquals("apt install postgresql-18", postgresql.mend());
        assertEquals("beta", postgresql.node());
        assertEquals("ss -ltnp 'sport = :5432'", row(view, "ports").mend());
    }

    @Test
    void nobodyIsPairedWithAVersionThatDoesNotSpeakToThisOne() {
        Side beta = side("beta", "3.0.0", 0, 890, null, 0);
        ComparisonView view = HostComparison.of(ALPHA, beta, List.of(), Optional.empty());
        assertEquals("BLOCKS", row(view, "understudy").level());
        assertEquals("BLOCKS", row(view, "postgresql").level());
    }
}
