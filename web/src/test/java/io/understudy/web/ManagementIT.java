package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.imports.ImportRequest;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ManagementErrors;
import io.understudy.ejb.management.ServiceFixture;
import io.understudy.ejb.management.ServiceTransactions;
import io.understudy.ejb.presence.PresenceUser;
import io.understudy.ejb.presence.PresenceUserRequest;
import io.understudy.ejb.presence.PresenceUserService;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.view.SheetReport;
import io.understudy.presence.store.PresenceTables;
import io.understudy.testsupport.EmbeddedPostgres;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.TestCache;
import io.understudy.text.Phrase;
import io.understudy.web.security.AdminToken;
import jakarta.annotation.Resource;
import jakarta.batch.operations.JobOperator;
import jakarta.batch.runtime.BatchRuntime;
import jakarta.batch.runtime.BatchStatus;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/** Service beans, resources and import jobs on Payara's transactions and pools, with PostgreSQL. */
@Tag("full")
@ExtendWith(ArquillianExtension.class)
class ManagementIT {

    private static final String TOKEN = "0123456789abcdef".repeat(2);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final PresenceUserRequest USER =
            new PresenceUserRequest("a password", null, null, null, null);

    @Inject private PresenceUserService users;
    @Inject private ServiceTransactions transactions;
    @Inject private ImportService imports;
    @Inject private HttpServletRequest runnerRequest;
    @Resource private ManagedExecutorService executor;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private PartPostgres postgres;
    private Path data;
    private String formerData;

    @Deployment
    static WebArchive war() {
        return ShrinkWrap.create(ZipImporter.class, "understudy.war")
                .importFrom(new File("target/understudy.war"))
                .as(WebArchive.class)
                .addClasses(PartPostgres.class, ServiceFixture.class)
                .addClasses(EmbeddedPostgres.class, TestCache.class, FreePorts.class)
                .addPackages(true, "org.awaitility", "org.hamcrest");
    }

    @BeforeEach
    void startDatabase() throws Exception {
        data = Files.createTempDirectory("understudy-it");
        formerData = System.setProperty(AdminToken.DATA_PROPERTY, data.toString());
        Files.writeString(data.resolve("token"), TOKEN);
        postgres = database();
        ServiceFixture.publish(
                data.resolve("run"),
                BuiltInService.PRESENCE,
                new ServiceDescriptor(
                        postgres.place(), data.resolve("state"), Map.of("domain", "example.org")));
    }

    @AfterEach
    void stopDatabase() throws Exception {
        System.getProperties().compute(AdminToken.DATA_PROPERTY, (key, value) -> formerData);
        postgres.close();
        EmbeddedPostgres.delete(data);
    }

    @Test
    void theSecondOfTwoEditorsIsTold() throws Exception {
        String version = users.create("ann", USER).version();
        PresenceUser first =
                users.update(
                        "ann",
                        new PresenceUserRequest("first password", null, version, null, null));

        assertRefused(
                Kind.EDIT_CONFLICT,
                () ->
                        users.update(
                                "ann",
                                new PresenceUserRequest(
                                        "second password", null, version, null, null)));

        HttpResponse<String> page = get("api/v1/presence/users").join();
        assertTrue(page.body().contains(first.version()), page.body());
    }

    @Test
    void aRefusalRollsBackTheWholeTransaction() throws Exception {
        assertRefused(
                Kind.MALFORMED_REQUEST,
                () ->
                        transactions.write(
                                BuiltInService.PRESENCE,
                                connection -> {
                                    users.create("ann", USER);
                                    return users.create("bob", null);
                                }));

        assertEquals("0", count(postgres));
    }

    @Test
    void connectionsArePooledAndReplacedWhenTheServerEndsThem() throws Exception {
        long first = backend();
        assertEquals(first, backend());

        postgres.query("SELECT pg_terminate_backend(" + first + ", 60000)");

        assertNotEquals(first, backend());
    }

    @Test
    void aDatabaseWithoutFreeConnectionsIsNamedAsTheCause() throws Exception {
        List<Connection> held = new ArrayList<>();
        try {
            assertThrows(
                    SQLException.class,
                    () -> {
                        while (held.size() < 200) {
                            held.add(postgres.place().connect(PartDatabase.Wanted.WRITABLE));
                        }
                    });

            HttpResponse<String> refused = get("api/v1/presence/users").join();

            assertEquals(503, refused.statusCode());
            assertTrue(refused.body().contains("has run out of connections"), refused.body());
        } finally {
            for (Connection connection : held) {
                connection.close();
            }
        }
        await().atMost(LIMIT)
                .pollInSameThread()
                .until(() -> get("api/v1/presence/users").join().statusCode() == 200);
    }

    @Test
    void aMoveEndsTheRunningRequestAndTheNextOneUsesTheNewDatabase() throws Exception {
        try (PartPostgres promoted = database()) {
            onInsert("ann", "pg_sleep(60)", "IMMEDIATE");
            // The aborted connection returns to the pool while the next request takes one: a race.
            for (int round = 0; round < 10; round++) {
                moveDuringARequest(promoted, "bob" + round);
            }
            assertEquals(List.of("0", "10"), List.of(count(postgres), count(promoted)));
        }
    }

    private void moveDuringARequest(PartPostgres promoted, String nextUser) throws Exception {
        String sleeping = " FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
        moveTo(postgres.place().addresses());
        Future<PresenceUser> running = executor.submit(() -> users.create("ann", USER));
        await().atMost(LIMIT).until(() -> postgres.query("SELECT pid" + sleeping) != null);

        moveTo(promoted.place().addresses());
        users.create(nextUser, USER);

        assertEquals("part-database-away", assertRefused(Kind.PART_SILENT, running::get).key());
        postgres.query("SELECT pg_terminate_backend(pid, 60000)" + sleeping);
    }

    @Test
    void aCommitWithoutAnswerIsReportedAsUnknownAndLeaksNoConnection() throws Exception {
        onInsert("ann", "pg_terminate_backend(pg_backend_pid()), pg_sleep(5)", "DEFERRED");

        // More often than the pool has connections.
        for (int i = 0; i < 8; i++) {
            assertRefused(Kind.OUTCOME_UNKNOWN, () -> users.create("ann", USER));
        }

        users.create("bob", USER);
        assertEquals("1", count(postgres));
    }

    @Test
    void aDatabaseThatHangsLeavesThreadsForOtherRoutes() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 100, InetAddress.getByName("127.0.0.1"))) {
            moveTo("127.0.0.1:" + silent.getLocalPort());
            List<CompletableFuture<HttpResponse<String>>> requests =
                    Stream.generate(() -> get("api/v1/presence/users")).limit(60).toList();

            assertEquals(200, get("health/live").join().statusCode());

            requests.forEach(one -> assertEquals(503, one.join().statusCode(), one.join().body()));
            String busy = Phrase.of("part-busy", "presence").toString();
            assertTrue(
                    requests.stream().anyMatch(one -> one.join().body().contains(busy)),
                    "requests over the limit are refused without waiting for the database");
        }
        moveTo(postgres.place().addresses());
        assertEquals("ann", users.create("ann", USER).name());
    }

    @Test
    void anImportRunsAsABatchJobAndStoresAllRowsOrNone() throws Exception {
        onInsert("zoe", "pg_terminate_backend(pg_backend_pid()), pg_sleep(5)", "IMMEDIATE");
        String table = "name,password\nann,her password\nbob,his password\n";

        assertRefused(Kind.IMPORT_ABORTED, () -> importUsers(table + "zoe,her password\n"));
        assertEquals("0", count(postgres));

        assertEquals(2, importUsers(table).made());
        assertEquals("2", count(postgres));
        JobOperator batch = BatchRuntime.getJobOperator();
        long execution =
                batch.getJobExecutions(batch.getJobInstances("import", 0, 1).get(0))
                        .get(0)
                        .getExecutionId();
        await().atMost(LIMIT)
                .pollInSameThread()
                .until(
                        () ->
                                batch.getJobExecution(execution).getBatchStatus()
                                        == BatchStatus.COMPLETED);
    }

    private SheetReport importUsers(String table) throws ServiceException {
        return imports.run(
                BuiltInService.PRESENCE,
                new ImportRequest("users", "", "admin", "", ""),
                new ByteArrayInputStream(table.getBytes(StandardCharsets.UTF_8)));
    }

    private static PartPostgres database() throws Exception {
        Class.forName("org.postgresql.Driver");
        PartPostgres started = new PartPostgres();
        try (Connection connection = started.place().connect(PartDatabase.Wanted.WRITABLE)) {
            PresenceTables.SCHEMA.bringUpToDate(connection);
        }
        return started;
    }

    private void moveTo(String address) throws IOException {
        Files.writeString(data.resolve("state"), "UNDERSTUDY_DATABASE_1_WRITABLE=" + address);
    }

    private void onInsert(String user, String action, String when) throws SQLException {
        postgres.query(
                """
                CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN PERFORM %s; RETURN NULL; END';
                CREATE CONSTRAINT TRIGGER fault AFTER INSERT ON understudy_presence_user
                    INITIALLY %s FOR EACH ROW WHEN (new.name = '%s') EXECUTE FUNCTION fault()
                """
                        .formatted(action, when, user));
    }

    private long backend() throws ServiceException {
        return transactions.read(
                BuiltInService.PRESENCE,
                connection -> BoundSql.number(connection, "SELECT pg_backend_pid()"));
    }

    private static String count(PartPostgres database) throws SQLException {
        return database.query("SELECT count(*) FROM understudy_presence_user");
    }

    private static ServiceException assertRefused(Kind kind, Executable call) {
        Exception thrown = assertThrows(Exception.class, call);
        ServiceException refusal =
                ManagementErrors.translate(thrown).orElseThrow(() -> new AssertionError(thrown));
        assertEquals(kind, refusal.kind(), refusal::toString);
        return refusal;
    }

    private CompletableFuture<HttpResponse<String>> get(String path) {
        URI uri =
                URI.create(
                        "http://127.0.0.1:"
                                + runnerRequest.getLocalPort()
                                + runnerRequest.getContextPath()
                                + "/"
                                + path);
        return http.sendAsync(
                HttpRequest.newBuilder(uri)
                        .timeout(LIMIT)
                        .header("Authorization", "Bearer " + TOKEN)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
