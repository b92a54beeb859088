package io.understudy.host.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.host.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Virtual addresses and a host's own, with the real kernel, in a network of the test's. */
@Tag("full")
class OwnAddressesTest {

    private static final String OWN = "10.99.8.1/24";
    private static final String OWN_SOURCE = " src 10.99.8.1 ";
    private static final String OWN_6 = "fd00:99:8::1/64";
    private static final String WEB = "10.99.8.100";
    private static final String RADIUS = "10.99.8.101";
    private static final String WEB_6 = "fd00:99:8::100";

    private NetworkNamespace host;
    private Process keeper;

    @BeforeEach
    void makeHost() throws Exception {
        host = NetworkNamespace.make("own");
        host.ip("link add v0 type veth peer name v1");
        host.ip("link set v1 up");
        host.ip("link set v0 up");
        host.ip("address add " + OWN + " dev v0");
        host.ip("address add " + OWN_6 + " dev v0 nodad");
    }

    @AfterEach
    void removeHost() throws Exception {
        if (keeper != null) {
            keeper.destroyForcibly().waitFor(5, TimeUnit.SECONDS);
        }
        if (host != null) {
            host.close();
        }
    }

    @Test
    void staysWhenTheVirtualOneLeavesAfterARestartOfTheNetworkService() throws Exception {
        keep(WEB + "/24", WEB_6 + "/64");
        restartNetworkService();
        keeper.getOutputStream().close();
        await("the virtual addresses are gone", () -> !has(WEB) && !has(WEB_6));
        assertOwn();
    }

    @Test
    void staysWhenTheKernelAloneEndsTheVirtualOne() throws Exception {
        keep(WEB + "/24", WEB_6 + "/64");
        restartNetworkService();
        keeper.destroyForcibly();
        await("the virtual addresses are gone", () -> !has(WEB) && !has(WEB_6));
        assertOwn();
    }

    @Test
    void staysWhereVirtualOnesHaveANarrowerSubnetOfTheirOwn() throws Exception {
        keep(WEB + "/25", RADIUS + "/25");
        host.ip("address add 10.99.8.2/25 dev v0");
        keeper.destroyForcibly();
        await("the virtual addresses are gone", () -> !has(WEB) && !has(RADIUS));
        assertTrue(has("10.99.8.2"), shown());
        assertOwn();
    }

    @Test
    void isTheSourceOfWhatTheHostSendsAlsoWhenItCameBackLater() throws Exception {
        keep(WEB + "/24", RADIUS + "/24");
        restartNetworkService();
        await(
                "multicasts come from the own address",
                () -> source("224.0.0.251").contains(OWN_SOURCE));
        assertTrue(source("10.99.8.7").contains(OWN_SOURCE));
        assertTrue(has(WEB) && has(RADIUS), shown());
    }

    @Test
    void staysWhereTheVirtualOneWasConfiguredByHandAndOwnsIt() throws Exception {
        host.ip("address delete " + OWN + " dev v0");
        host.ip("address add " + WEB + "/24 dev v0");
        host.ip("address add " + OWN + " dev v0");
        host.ip("address add " + WEB_6 + "/64 dev v0 nodad");
        assertTrue(shown().contains("secondary"), "the case that is meant: " + shown());
        keep(WEB + "/24", WEB_6 + "/64");
        await(
                "only the guard's are left of the virtual addresses",
                () -> !shown().contains(WEB + "/24") && !shown().contains(WEB_6 + "/64"));
        assertTrue(has(WEB) && has(WEB_6), shown());
        assertOwn();
        keeper.getOutputStream().close();
        await("the virtual addresses are gone", () -> !has(WEB) && !has(WEB_6));
        assertOwn();
        assertEquals(
                "0",
                NetworkNamespace.run(
                                host.inside(
                                        List.of(
                                                "cat",
                                                "/proc/sys/net/ipv4/conf/v0/promote_secondaries")))
                        .strip(),
                "the host's setting is as before");
    }

    /** The host's addresses go and come back while the virtual ones are there. */
    private void restartNetworkService() throws Exception {
        host.ip("address delete " + OWN + " dev v0");
        host.ip("address delete " + OWN_6 + " dev v0");
        await("a virtual address is there without the own", () -> has(WEB));
        host.ip("address add " + OWN + " dev v0");
        host.ip("address add " + OWN_6 + " dev v0 nodad");
    }

    private void assertOwn() throws Exception {
        assertTrue(has("10.99.8.1"), "the host has lost its own address: " + shown());
        assertTrue(has("fd00:99:8::1"), "the host has lost its own address: " + shown());
        String routes = host.ip("route show dev v0") + host.ip("-6 route show dev v0");
        assertTrue(routes.contains("10.99.8.0/24 proto kernel scope link src 10.99.8.1"), routes);
        assertTrue(routes.contains("fd00:99:8::/64"), routes);
        assertFalse(routes.contains("expires"), "a route that ends by itself: " + routes);
    }

    private void keep(String... addresses) throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                KeeperMain.class.getName()));
        for (String address : addresses) {
            command.add(address + " dev v0");
        }
        keeper =
                new ProcessBuilder(host.inside(command))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        for (String address : addresses) {
            await(address + " is installed", () -> has(address.replaceFirst("/.*", "")));
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        NetworkNamespace.await(what, condition);
    }

    private String source(String destination) {
        return said("route get " + destination + " oif v0") + " ";
    }

    private boolean has(String address) {
        return shown().contains(" " + address + "/");
    }

    private String shown() {
        return said("address show dev v0");
    }

    private String said(String words) {
        try {
            return host.ip(words);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
