package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.inventory.DeviceGroups;
import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.job.DeviceJobs;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.server.DeviceService;
import io.understudy.devices.server.DeviceServiceSettings;
import io.understudy.devices.store.DevicePostgres;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceGroup;
import io.understudy.devices.view.DeviceJob;
import io.understudy.devices.view.DeviceJobOrder;
import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.devices.view.TrapSettings;
import io.understudy.part.store.Connections;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two services with one database and many switches; one is killed in the middle of a push. */
@Tag("slow")
class DyingNodeTest {

    private static final int MANY = Integer.getInteger("understudy.devices.many", 1_000);
    private static final String GROUP = "office";
    private static final List<String> BOTH = List.of("10.77.0.1", "10.77.0.2");

    @TempDir private Path directory;

    /** Runs a service until its input ends. */
    public static void main(String[] arguments) throws Exception {
        DeviceService service =
                new DeviceService(
                        DeviceServiceSettings.read(Path.of(arguments[0]), Map.of(), "host"),
                        Path.of(arguments[1]),
                        Clock.systemUTC());
        System.in.read();
        service.close();
    }

    private Process service(String node, DevicePostgres postgres) throws IOException {
        Path file = directory.resolve(node + ".properties");
        Files.writeString(
                file,
                """
                node.name=%s
                database.addresses=%s
                database.name=%s
                database.user=%s
                devices.key-file=key
                """
                        .formatted(
                                node,
                                postgres.place().addresses(),
                                postgres.place().database(),
                                postgres.place().user()));
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath(),
                        DyingNodeTest.class.getName(),
                        file.toString(),
                        Path.of("../..", "config", "devices").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(node + ".log").toFile())
                .start();
    }

    private static String classPath() {
        return DyingNodeTest.class.getClassLoader() instanceof URLClassLoader loader
                ? Arrays.stream(loader.getURLs())
                        .map(URL::getPath)
                        .collect(Collectors.joining(File.pathSeparator))
                : System.getProperty("java.class.path");
    }

    private static void enter(DevicePostgres postgres, EmulatedAgents agents) throws Exception {
        StringBuilder rows = new StringBuilder();
        for (int i = 0; i < MANY; i++) {
            DeviceAccess one = agents.access(i);
            rows.append(i == 0 ? "" : ",")
                    .append(
                            "('%s', %d, '%s', 'snmp', '%s')"
                                    .formatted(one.address(), one.port(), one.name(), GROUP));
        }
        postgres.query(
                "INSERT INTO understudy_device (address, port, name, kind, groupname) VALUES "
                        + rows);
    }

    @Test
    void theOtherNodeEndsThePushAndNoSwitchIsHalfConfigured() throws Exception {
        Files.writeString(
                directory.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        try (DevicePostgres postgres = new DevicePostgres();
                EmulatedAgents agents = new EmulatedAgents(MANY)) {
            SealedSettings seal = postgres.seal();
            Connections connections = new Connections(postgres::place);
            DeviceGroups groups = new DeviceGroups(connections, seal);
            groups.change(
                    GROUP,
                    new DeviceGroup(
                            GROUP,
                            null,
                            0,
                            new KeySettings("SNMP2C", "", "wr1te", "", "", "", "", "", false),
                            new TrapSettings(BOTH, null, null, "public"),
                            new LoginSettings(
                                    BOTH, null, null, "shared", GROUP, null, null, null)));
            enter(postgres, agents);
            DeviceJobs jobs =
                    new DeviceJobs(
                            connections, seal, new DeviceTargets(seal, groups), Clock.systemUTC());
            Process alpha = service("alpha", postgres);
            Process beta = null;
            try {
                // The first night's check.
                ended(jobs, 1);
                beta = service("beta", postgres);
                long began = System.nanoTime();
                DeviceJob push =
                        jobs.order(new DeviceJobOrder("PUSH", GROUP, null, null), "li.wei");
                assertEquals(MANY, push.devices());
                while (jobs.find(push.id()).job().good() < MANY / 4) {
                    TimeUnit.MILLISECONDS.sleep(20);
                }
                alpha.destroyForcibly().waitFor();
                int before = jobs.find(push.id()).job().good();
                DeviceJob done = ended(jobs, push.id());
                long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
                System.out.printf(
                        "%d switches in %d s, %d of them before the kill%n", MANY, seconds, before);
                assertEquals(MANY, done.good(), Files.readString(directory.resolve("beta.log")));
                assertEquals("beta", done.node());
                assertTrue(before < MANY, "it was killed too late");
                assertEquals(
                        Map.of("10.77.0.1:1812", "shared", "10.77.0.2:1812", "shared"),
                        agents.loginServers(0, GROUP));
                assertEquals(List.of(), agents.unlikeTheFirstOrUnsaved(MANY));
                jobs.order(new DeviceJobOrder("CHECK", GROUP, null, null), "li.wei");
                ended(jobs, push.id() + 1);
                assertEquals(
                        Integer.toString(MANY),
                        postgres.query(
                                "SELECT count(*) FROM understudy_device WHERE state ="
                                        + " 'AS_WANTED'"));
            } finally {
                alpha.destroyForcibly().waitFor();
                if (beta != null) {
                    beta.destroyForcibly().waitFor();
                }
            }
        }
    }

    private static DeviceJob ended(DeviceJobs jobs, long id) throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        while (jobs.list().stream().noneMatch(one -> one.id() == id && one.ended() != null)) {
            assertTrue(System.nanoTime() < end, () -> "job " + id + " does not end");
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return jobs.find(id).job();
    }
}
