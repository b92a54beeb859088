package io.understudy.presence.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchResult;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.ResultCode;
import io.understudy.part.health.Health;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.store.WritableCopy;
import io.understudy.presence.settings.UserDirectory;
import io.understudy.presence.store.PresenceTables;
import java.net.InetAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("servers")
class DirectorySyncTest {

    private static final String SUSPENDED =
            "SELECT coalesce(string_agg(name, ' ' ORDER BY name), '') FROM understudy_presence_user WHERE suspended";

    private final AtomicReference<ResultCode> result = new AtomicReference<>(ResultCode.SUCCESS);
    private InMemoryDirectoryServer ldap;
    private PartPostgres postgres;
    private DirectorySync sync;

    @BeforeEach
    void start() throws Exception {
        postgres = new PartPostgres();
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=test");
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "plain", InetAddress.getLoopbackAddress(), 0, null));
        config.addInMemoryOperationInterceptor(
                new InMemoryOperationInterceptor() {
                    @Override
                    public void processSearchResult(InMemoryInterceptedSearchResult search) {
                        if (!result.get().equals(ResultCode.SUCCESS)) {
                            search.setResult(new LDAPResult(search.getMessageID(), result.get()));
                        }
                    }
                });
        ldap = new InMemoryDirectoryServer(config);
        ldap.add("dn: dc=test", "objectClass: domain", "dc: test");
        ldap.startListening();
        UserDirectory directory =
                new UserDirectory(
                        URI.create("ldap://127.0.0.1:" + ldap.getListenPort()),
                        "dc=test",
                        "uid",
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Duration.ofMinutes(15)));
        sync =
                new DirectorySync(
                        directory,
                        "chat.example.org",
                        new WritableCopy(postgres::place, PresenceTables.SCHEMA),
                        Clock.systemUTC());
    }

    @AfterEach
    void stop() throws Exception {
        if (postgres != null) {
            ldap.close();
            postgres.close();
        }
    }

    private void add(int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            ldap.add("dn: uid=U" + i + ",dc=test", "objectClass: person", "uid: U" + i);
        }
    }

    private void delete(int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            ldap.delete("uid=U" + i + ",dc=test");
        }
    }

    private void assertSync(Health.Status status, String suspended) throws Exception {
        sync.run(false);
        sync.run(true);
        assertEquals(status, sync.health().status(), sync.health()::toString);
        assertEquals(suspended, postgres.query(SUSPENDED));
    }

    @Test
    void allPagesAreAddedAndLeaversAreSuspendedUntilTheyReturn() throws Exception {
        add(0, 1500);
        assertSync(Health.Status.HEALTHY, "");
        assertEquals("1500", postgres.query("SELECT count(*) FROM understudy_presence_user"));
        delete(0, 1);
        ldap.modify(
                "dn: uid=U1,dc=test",
                "changetype: modify",
                "add: userAccountControl",
                "userAccountControl: 514");
        assertSync(Health.Status.HEALTHY, "u0 u1");
        ldap.modify("dn: uid=U1,dc=test", "changetype: modify", "delete: userAccountControl");
        assertSync(Health.Status.HEALTHY, "u0");
    }

    @Test
    void anotherEntryWithTheSameNameGetsNoAccessUntilAnAdministratorConfirmsIt() throws Exception {
        add(0, 10);
        assertSync(Health.Status.HEALTHY, "");
        delete(0, 1);
        assertSync(Health.Status.HEALTHY, "u0");
        delete(1, 2);
        add(0, 2);
        assertSync(Health.Status.DEGRADED, "u0 u1");
        assertEquals(
                "2",
                postgres.query("SELECT count(*) FROM understudy_presence_user WHERE disabled"));
        postgres.query("UPDATE understudy_presence_user SET disabled = false WHERE name = 'u1'");
        assertSync(Health.Status.DEGRADED, "u0");
        // The directory is replaced by an import.
        delete(0, 10);
        add(0, 10);
        assertSync(Health.Status.DEGRADED, "u0");
    }

    @Test
    void aTruncatedPartialEmptyOrFailedAnswerSuspendsNobody() throws Exception {
        add(0, 10);
        assertSync(Health.Status.HEALTHY, "");
        delete(0, 1);
        result.set(ResultCode.SIZE_LIMIT_EXCEEDED);
        assertSync(Health.Status.DEGRADED, "");
        result.set(ResultCode.SUCCESS);
        delete(1, 5);
        assertSync(Health.Status.DEGRADED, "");
        delete(5, 10);
        assertSync(Health.Status.DEGRADED, "");
        ldap.shutDown(true);
        assertSync(Health.Status.DEGRADED, "");
    }
}
