package io.understudy.host.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeftAddressesTest {

    private static final long MILLI = 1_000_000;
    private static final VirtualAddress WEB = address("10.77.0.100/24 dev eth0");
    private static final VirtualAddress RADIUS = address("fd00:77::100/64 dev eth0");

    private long now = 9_000 * MILLI;
    private Map<IpAddress, Long> refused = Map.of();
    private boolean refuses;
    private boolean beforeLinux59;
    private int rejected;
    private int told;

    private final LeftAddresses left =
            new LeftAddresses(
                    new PortKernel() {
                        @Override
                        public void guard(Set<Integer> guarded) {}

                        @Override
                        public void open(Map<Integer, Long> millis) {}

                        @Override
                        public void refuse(Map<IpAddress, Long> millis, Set<IpAddress> alsoNew)
                                throws IOException {
                            if (refuses) {
                                throw new IOException("not permitted");
                            }
                            if (beforeLinux59 && !millis.isEmpty()) {
                                rejected++;
                                throw new IOException("Operation not supported");
                            }
                            refused = Map.copyOf(millis);
                            told++;
                        }

                        @Override
                        public void clear() {}

                        @Override
                        public void close() {}
                    },
                    () -> now);

    private static VirtualAddress address(String text) {
        return VirtualAddress.parse(text).orElseThrow();
    }

    @Test
    void areRefusedForThreeSecondsEach() {
        left.left(WEB);
        left.tick();
        assertEquals(Map.of(WEB.address(), 3_000L), refused);
        now += 1_000 * MILLI;
        left.left(RADIUS);
        left.tick();
        assertEquals(Map.of(WEB.address(), 2_000L, RADIUS.address(), 3_000L), refused);
        now += 2_000 * MILLI;
        left.left(RADIUS);
        left.tick();
        assertEquals(Map.of(RADIUS.address(), 3_000L), refused, "what is over is not begun again");
    }

    @Test
    void oneThatComesBackIsNotRefusedAnyMore() {
        left.left(WEB);
        left.left(RADIUS);
        left.tick();
        left.comes(WEB);
        assertEquals(Map.of(RADIUS.address(), 3_000L), refused);
    }

    @Test
    void oneThatComesBackLaterDoesNotWaitForTheKernel() {
        left.left(WEB);
        left.tick();
        now += 3_000 * MILLI;
        left.comes(WEB);
        assertEquals(1, told);
    }

    @Test
    void nothingStaysBehind() {
        left.left(WEB);
        left.tick();
        left.close();
        assertEquals(Map.of(), refused);
    }

    @Test
    void whereTheKernelRefusesItAddressesMoveAllTheSame() {
        refuses = true;
        left.left(WEB);
        left.tick();
        left.comes(WEB);
        assertEquals(Map.of(), refused);
    }

    @Test
    void aKernelWithoutTheRuleIsNotAskedDuringAMove() {
        beforeLinux59 = true;
        left.probe();
        left.left(WEB);
        left.tick();
        left.comes(WEB);
        assertEquals(1, rejected);
    }

    @Test
    void aSuccessfulProbeLeavesNothingBehind() {
        left.probe();
        assertEquals(Map.of(), refused);
        left.left(WEB);
        left.tick();
        assertEquals(Set.of(WEB.address()), refused.keySet());
    }
}
