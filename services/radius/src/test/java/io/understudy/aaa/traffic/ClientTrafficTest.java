package io.understudy.aaa.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.policy.Device;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** When a client's failures are a fault, in virtual time. The client is the subnet 10.0.0.0/8. */
class ClientTrafficTest {
    private static final InetAddress SWITCH = address(10, 1);

    private Optional<Device> client = withSecret(1);
    private long now;
    private boolean active = true;
    private final ClientTraffic traffic =
            new ClientTraffic(
                    from -> client.filter(any -> from.getAddress()[0] == 10),
                    Clock.systemUTC(),
                    () -> now);

    private static Optional<Device> withSecret(int secret) {
        return Optional.of(
                new Device(
                        "campus",
                        new byte[] {(byte) secret},
                        Device.Demand.AUTO,
                        3799,
                        "10.0.0.0/8"));
    }

    private static InetAddress address(int network, int host) {
        try {
            return InetAddress.getByAddress(
                    new byte[] {(byte) network, 0, (byte) (host >> 8), (byte) host});
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private int faultsAfter(int seconds, Runnable eachSecond) {
        for (int i = 0; i < seconds; i++) {
            eachSecond.run();
            now += TimeUnit.SECONDS.toNanos(1);
            traffic.review(active);
        }
        return traffic.faults().size();
    }

    private void wrongSecret() {
        fail(SWITCH, FailureCause.WRONG_SECRET);
    }

    private void fail(InetAddress from, FailureCause cause) {
        traffic.failed(Protocol.ACCOUNTING, from, cause);
    }

    private void succeed() {
        traffic.served(Protocol.ACCOUNTING, SWITCH);
    }

    private void flood(int network) {
        for (int host = 2; host < 2_000; host++) {
            fail(address(network, host), FailureCause.MALFORMED);
        }
    }

    @Test
    void lastingFailuresAreAFaultUntilOneRequestSucceeds() {
        assertEquals(0, faultsAfter(8, this::wrongSecret));
        assertEquals(1, faultsAfter(1, this::wrongSecret));
        assertEquals("9", traffic.faults().get(0).details().get("count"));
        succeed();
        assertEquals(0, faultsAfter(5, () -> {}));
    }

    @Test
    void strayPacketsAndStrangersAreNoFault() {
        assertEquals(0, faultsAfter(20, () -> flood(11)));
        assertEquals(Map.of(), traffic.activity());
        for (int i = 0; i < 10; i++) {
            wrongSecret();
            assertEquals(0, faultsAfter(30, this::succeed));
        }
    }

    @Test
    void successOfAnotherProtocolOrAddressOrOfAProbeClearsNothing() {
        faultsAfter(10, () -> fail(SWITCH, FailureCause.NOT_STORED));
        traffic.served(Protocol.AUTHENTICATION, SWITCH);
        traffic.served(Protocol.ACCOUNTING, address(10, 2));
        traffic.verified(Protocol.ACCOUNTING, SWITCH);
        assertEquals(1, faultsAfter(590, () -> {}));
        assertEquals(0, faultsAfter(10, () -> {}));
    }

    @Test
    void overloadIsAFaultAlthoughSomeRequestsSucceed() {
        assertEquals(
                1,
                faultsAfter(
                        10,
                        () -> {
                            fail(SWITCH, FailureCause.OVERLOAD);
                            succeed();
                        }));
    }

    @Test
    void packetLossOfABusyClientIsNoFault() {
        assertEquals(
                0,
                faultsAfter(
                        60,
                        () -> {
                            fail(SWITCH, FailureCause.RESPONSES_IGNORED);
                            for (int i = 0; i < 10; i++) {
                                succeed();
                            }
                        }));
    }

    @Test
    void newSecretOrRemovalClearsTheFault() {
        faultsAfter(10, this::wrongSecret);
        client = withSecret(2);
        assertEquals(0, faultsAfter(1, () -> {}));
        assertEquals(1, faultsAfter(10, this::wrongSecret));
        client = Optional.empty();
        assertEquals(0, faultsAfter(1, () -> {}));
        assertEquals(Map.of(), traffic.activity());
    }

    @Test
    void formerActiveNodeKeepsTheFaultOnlyUntilTheOtherCanFindIt() {
        faultsAfter(10, this::wrongSecret);
        active = false;
        assertEquals(1, faultsAfter(15, () -> {}));
        assertEquals(0, faultsAfter(10, () -> {}));
    }

    @Test
    void subnetIsOneFaultOfBoundedSize() {
        assertEquals(1, faultsAfter(10, () -> flood(10)));
        assertEquals("32", traffic.faults().get(0).details().get("addresses"));
    }

    @Test
    void scanOfTheSubnetDoesNotHideAFailingDevice() {
        flood(10);
        assertEquals(1, faultsAfter(30, this::wrongSecret));
    }

    @Test
    void onlyALaterSuccessOnTheOtherNodeClearsTheFault() {
        faultsAfter(10, this::wrongSecret);
        traffic.servedAnywhere("10.0.0.0/8", Instant.EPOCH);
        assertEquals(1, faultsAfter(20, () -> {}));
        traffic.servedAnywhere("10.0.0.0/8", Instant.MAX);
        assertEquals(0, faultsAfter(20, () -> {}));
    }
}
