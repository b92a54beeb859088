package io.understudy.node.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import io.understudy.host.Wait;
import io.understudy.host.child.FakeGuard;
import io.understudy.host.child.GuardLink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Addresses that change while the instance is served, with one that every host has. */
class VirtualAddressesTest {

    private static final String HERE = "127.0.0.1/8 dev lo";
    private static final String OTHER = "127.82.1.9/8 dev lo";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @TempDir Path directory;
    private long skipped;
    private FakeGuard guard;
    private GuardLink link;
    private VirtualAddresses addresses;
    private final AtomicReference<InstanceConfiguration> configured =
            new AtomicReference<>(instance(HERE));

    @BeforeEach
    void connect() throws IOException {
        Path socket = directory.resolve("guard.sock");
        guard = new FakeGuard(socket);
        link = GuardLink.connect(socket, LIMIT, () -> {});
        addresses =
                new VirtualAddresses(
                        InstanceName.of("nms"),
                        NodeName.of("alpha"),
                        link,
                        () -> System.nanoTime() + skipped,
                        () -> {},
                        configured::get);
    }

    @AfterEach
    void hangUp() throws IOException {
        link.close();
        guard.close();
    }

    private static InstanceConfiguration instance(String... addresses) {
        return Configured.instance(
                InstanceName.of("nms"),
                NodeName.of("alpha"),
                NodeName.of("beta"),
                List.of(addresses),
                List.of(),
                List.of());
    }

    /** Returns what the guard was told so far; a line that it is told later comes behind it. */
    private List<String> told() throws Exception {
        link.announce(InstanceName.of("last"));
        Wait.until("all lines", LIMIT, () -> guard.lines.contains("announce last"));
        guard.lines.remove("announce last");
        return guard.lines;
    }

    @Test
    void anAddedAddressComesAtOnceAndThoseThatStayKeepTheirHistory() throws Exception {
        addresses.take();
        VirtualAddress first = VirtualAddress.parse(HERE).orElseThrow();
        Object arrival = addresses.here().get(first);
        configured.set(instance(HERE, OTHER));
        addresses.changed();
        assertEquals(
                List.of(
                        "addresses nms 127.0.0.1/8@lo",
                        "addresses nms 127.0.0.1/8@lo,127.82.1.9/8@lo"),
                told());
        assertEquals(2, addresses.here().size());
        assertEquals(arrival, addresses.here().get(first));

        configured.set(instance());
        addresses.changed();
        assertEquals("noaddresses nms", told().get(2));
        assertEquals(Set.of(), addresses.here().keySet());
    }

    @Test
    void anAddressThatStaysMissingWhileTheInstanceIsServedIsAFailure() throws Exception {
        addresses.take();
        configured.set(instance(HERE, OTHER));
        addresses.changed();
        assertEquals(Optional.empty(), addresses.lost());

        skipped += VirtualAddresses.MISSING_LIMIT.toNanos();
        assertTrue(addresses.lost().orElseThrow().toString().contains("127.82.1.9"));

        configured.set(instance(OTHER));
        addresses.drop();
        assertEquals(Optional.empty(), addresses.lost());
    }

    @Test
    void aChangeBringsNothingWhereTheInstanceIsNotServed() throws Exception {
        addresses.changed();
        assertEquals(List.of(), told());
        addresses.take();
        configured.set(instance());
        addresses.drop();
        told().clear();
        configured.set(instance(OTHER));
        addresses.changed();
        assertEquals(List.of(), told());
    }
}
