package io.understudy.ejb.aaa;

import static org.awaitility.Awaitility.await;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.pool.PoolRepository;
import io.understudy.aaa.server.RadiusServer;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.aaa.store.SecretEncryption;
import io.understudy.aaa.store.TableMaintenance;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceFixture;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.store.WritableCopy;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A PostgreSQL database with the RADIUS tables, registered in a node's run directory. */
public final class RadiusFixture implements AutoCloseable {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    private final PartPostgres postgres = new PartPostgres();
    private final Path run;
    private RadiusServer daemon;

    /** Creates the tables, and registers them without a daemon. */
    public RadiusFixture(Path run) throws Exception {
        this.run = Files.createDirectories(run);
        Files.writeString(keyFile(), Base64.getEncoder().encodeToString(new byte[32]));
        TableMaintenance maintenance =
                new TableMaintenance(
                        RadiusTables.writable(postgres::place),
                        Optional.empty(),
                        SecretEncryption.OWN);
        maintenance.run();
        maintenance.close();
        WritableCopy quotas = RadiusTables.writable(postgres::place);
        Connection connection = quotas.connect();
        PoolRepository.createTables(connection);
        connection.commit();
        quotas.close();
        publish(Map.of());
    }

    /** Registers the tables, with further settings of the daemon. */
    void publish(Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.put(RadiusControl.KEY_FILE, keyFile().toString());
        settings.put(RadiusControl.TIME_ZONE, ZONE.getId());
        ServiceFixture.publish(
                run,
                BuiltInService.AAA,
                new ServiceDescriptor(database(), run.resolve("state"), settings));
    }

    /** Starts the daemon on loopback. It replaces the registration with its own. */
    public void startDaemon(String... moreSettings) throws IOException {
        Path settings = run.resolve("radius.properties");
        Files.write(
                settings,
                List.of(
                        "node.name=alpha",
                        "radius.addresses=127.0.0.1",
                        "radius.auth-port=" + FreePorts.next(),
                        "radius.acct-port=" + FreePorts.next(),
                        "radius.key-file=radius.key",
                        String.join("\n", moreSettings),
                        "database.addresses=" + database().addresses(),
                        "database.name=" + database().database(),
                        "database.user=" + database().user()));
        Files.write(settings, List.of(moreSettings), StandardOpenOption.APPEND);
        Map<String, String> node = Map.of("UNDERSTUDY_STATE_FILE", run.resolve("state").toString());
        daemon = new RadiusServer(RadiusSettings.read(settings, node, "host"), Clock.system(ZONE));
    }

    public Path keyFile() {
        return run.resolve("radius.key");
    }

    public SealedSecrets cipher() throws IOException {
        return SealedSecrets.read(keyFile(), new SecureRandom());
    }

    public PartDatabase database() {
        return postgres.place();
    }

    /** Runs SQL, and returns the first column of the first row, or null. */
    public String query(String sql) throws SQLException {
        return postgres.query(sql);
    }

    /** Waits until a query returns a value. */
    public void awaitValue(String expected, String sql) {
        await().atMost(Duration.ofSeconds(60)).until(() -> query(sql), expected::equals);
    }

    @Override
    public void close() throws IOException {
        try (postgres) {
            if (daemon != null) {
                daemon.close();
            }
            Files.deleteIfExists(run.resolve("part-aaa"));
        }
    }
}
