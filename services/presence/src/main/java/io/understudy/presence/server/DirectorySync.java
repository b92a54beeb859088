package io.understudy.presence.server;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import io.understudy.ldap.AccountStatus;
import io.understudy.ldap.HostNameCheck;
import io.understudy.ldap.LdapClient;
import io.understudy.ldap.LdapFailure;
import io.understudy.ldap.LdapServer;
import io.understudy.ldap.LdapSession;
import io.understudy.part.health.Health;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.WritableCopy;
import io.understudy.pki.X509Certificates;
import io.understudy.presence.home.HomeBook;
import io.understudy.presence.name.ChatNames;
import io.understudy.presence.settings.UserDirectory;
import io.understudy.presence.store.PresenceTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Adds the directory's users, and suspends those who have left it or are disabled there. It deletes
 * nothing, and leaves users with a local password alone. For one thread.
 */
final class DirectorySync {
    private static final System.Logger LOG = System.getLogger(DirectorySync.class.getName());
    private static final int MAX_ENTRIES = 500_000;
    private static final Duration RETRY = Duration.ofMinutes(1);

    /**
     * A server does not say that access rules hide entries. An answer that lacks more counts as
     * partial.
     */
    private static final int MAX_MISSING_PERCENT = 20;

    private final LdapClient client =
            new LdapClient(
                    new LdapClient.Options(
                            Duration.ofSeconds(10),
                            Duration.ofMinutes(5),
                            HostNameCheck.LENIENT,
                            true));
    private final UserDirectory directory;
    private final String domain;
    private final WritableCopy database;
    private final Clock clock;
    private long due = System.nanoTime();
    private final Map<String, String> ids = new HashMap<>();
    private volatile Health health = Health.HEALTHY;

    /** The state of an entry. Only a person is added before the first login. */
    private enum Listed {
        PERSON,
        OTHER,
        DISABLED
    }

    DirectorySync(UserDirectory directory, String domain, WritableCopy database, Clock clock) {
        this.directory = directory;
        this.domain = domain;
        this.database = database;
        this.clock = clock;
    }

    /** Synchronises if that is due. A node does so as soon as it becomes responsible. */
    void run(boolean responsible) {
        if (!responsible) {
            health = Health.HEALTHY;
            due = System.nanoTime();
        } else if (System.nanoTime() - due >= 0) {
            due = System.nanoTime() + RETRY.toNanos();
            try {
                health = synchronise();
                if (health.equals(Health.HEALTHY)) {
                    due = System.nanoTime() + directory.syncInterval().orElseThrow().toNanos();
                }
            } catch (IOException | GeneralSecurityException e) {
                health =
                        Health.of(
                                Health.Status.DEGRADED,
                                "heard.health-directory-sync",
                                ServiceFault.excerpt(e.getMessage()));
            } catch (SQLException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the directory is synchronised when the database answers: {0}",
                        ServiceFault.excerpt(e.getMessage()));
            } finally {
                database.close();
            }
        }
    }

    /** Returns the result of the last attempt. Any thread. */
    Health health() {
        return health;
    }

    private Health synchronise() throws IOException, GeneralSecurityException, SQLException {
        // Read first, so that a user who appears meanwhile does not count as missing.
        Connection connection = database.connection();
        List<String> active =
                BoundSql.all(
                        connection,
                        "SELECT name FROM understudy_presence_user WHERE scram = '' AND NOT suspended AND NOT disabled ORDER BY name",
                        row -> row.getString(1));
        connection.commit();
        Map<String, Listed> listed = read();
        List<String> missing = active.stream().filter(name -> !listed.containsKey(name)).toList();
        boolean partial =
                !missing.isEmpty()
                        && (missing.size() == active.size()
                                || (missing.size() > 1
                                        && missing.size() * 100L
                                                > (long) MAX_MISSING_PERCENT * active.size()));
        List<String> leaving =
                active.stream()
                        .filter(
                                name ->
                                        listed.containsKey(name)
                                                ? listed.get(name) == Listed.DISABLED
                                                : !partial)
                        .toList();
        BoundSql.number(connection, "SELECT 1 FROM understudy_presence_setting FOR UPDATE");
        List<String> others = findOtherPeople(connection, active);
        others.forEach(name -> listed.put(name, Listed.DISABLED));
        // After a rollback, the previous release would lift a mere suspension.
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_user SET disabled = true WHERE NOT disabled AND name IN (SELECT unnest(?))",
                others);
        setSuspended(connection, Stream.concat(leaving.stream(), others.stream()).toList(), true);
        setSuspended(
                connection,
                listed.keySet().stream()
                        .filter(name -> listed.get(name) != Listed.DISABLED)
                        .toList(),
                false);
        int added =
                BoundSql.change(
                        connection,
                        """
                        INSERT INTO understudy_presence_user (name)
                        SELECT wanted FROM unnest(?) wanted
                        WHERE NOT EXISTS (SELECT FROM understudy_presence_user WHERE name = wanted) ORDER BY 1
                        LIMIT greatest(0, ? - (SELECT count(*) FROM understudy_presence_user)) ON CONFLICT DO NOTHING
                        """,
                        listed.keySet().stream()
                                .filter(name -> listed.get(name) == Listed.PERSON)
                                .toList(),
                        PresenceTables.MAX_USERS);
        recordIds(connection);
        HomeBook.even(connection);
        connection.commit();
        if (added > 0 || !leaving.isEmpty()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "directory: {0} users added; suspended: {1}",
                    added,
                    leaving);
        }
        if (!partial && !others.isEmpty()) {
            return Health.of(
                    Health.Status.DEGRADED,
                    "heard.health-directory-other-person",
                    String.join(", ", others.stream().limit(5).toList()));
        }
        return partial
                ? Health.of(
                        Health.Status.DEGRADED,
                        "heard.health-directory-partial",
                        missing.size(),
                        active.size(),
                        String.join(", ", missing.stream().limit(5).toList()))
                : Health.HEALTHY;
    }

    /**
     * Returns the users whose name now belongs to another entry. If that holds for many active
     * users at once, the directory itself was replaced, and they get its IDs.
     */
    private List<String> findOtherPeople(Connection connection, List<String> active)
            throws SQLException {
        List<String> others =
                new ArrayList<>(
                        BoundSql.all(
                                connection,
                                """
                SELECT name FROM understudy_presence_user JOIN unnest(?, ?) entry (name, id) USING (name)
                WHERE scram = '' AND directory_id NOT IN ('', entry.id) AND entry.id <> '' ORDER BY 1
                """,
                                row -> row.getString(1),
                                List.copyOf(ids.keySet()),
                                List.copyOf(ids.values())));
        List<String> replaced = others.stream().filter(Set.copyOf(active)::contains).toList();
        if (replaced.size() > 2 && 2 * replaced.size() > active.size()) {
            BoundSql.change(
                    connection,
                    "UPDATE understudy_presence_user SET directory_id = '' WHERE name IN (SELECT unnest(?))",
                    replaced);
            others.removeAll(Set.copyOf(replaced));
        }
        return others;
    }

    private void recordIds(Connection connection) throws SQLException {
        BoundSql.change(
                connection,
                """
                UPDATE understudy_presence_user u SET directory_id = entry.id FROM unnest(?, ?) entry (name, id)
                WHERE u.name = entry.name AND scram = '' AND directory_id = '' AND entry.id <> ''
                """,
                List.copyOf(ids.keySet()),
                List.copyOf(ids.values()));
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_user SET directory_id = 'gone' WHERE suspended AND directory_id = ''");
    }

    private static void setSuspended(Connection connection, List<String> names, boolean suspended)
            throws SQLException {
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_user SET suspended = NOT suspended WHERE suspended <> ? AND scram = '' AND name IN (SELECT unnest(?))",
                suspended,
                names);
    }

    private Map<String, Listed> read() throws IOException, GeneralSecurityException {
        Optional<Path> file = directory.authorityFile();
        SSLContext tls =
                X509Certificates.trusting(
                        file.isPresent()
                                ? Optional.of(Files.readAllBytes(file.get()))
                                : Optional.empty());
        LdapClient.Result<Map<String, Listed>> result =
                client.query(
                        LdapServer.parse(directory.url().toString()).stream().toList(),
                        tls,
                        () -> false,
                        this::search);
        return result.value()
                .orElseThrow(
                        () ->
                                new IOException(
                                        result.failures().stream()
                                                .map(LdapFailure::message)
                                                .collect(Collectors.joining())));
    }

    private Map<String, Listed> search(LdapSession session) throws LDAPException, IOException {
        if (directory.passwordFile().isPresent()) {
            session.bind(
                    new SimpleBindRequest(
                            directory.reader(),
                            Files.readString(directory.passwordFile().get()).strip()));
        }
        String[] attributes =
                Stream.concat(
                                Stream.of(directory.attribute(), "objectClass"),
                                Stream.concat(
                                        AccountStatus.ATTRIBUTES.stream(),
                                        AccountStatus.IDS.stream()))
                        .toArray(String[]::new);
        Map<String, Listed> listed = new HashMap<>();
        ids.clear();
        session.searchAll(
                new SearchRequest(
                        directory.base(),
                        SearchScope.SUB,
                        Filter.createPresenceFilter(directory.attribute()),
                        attributes),
                MAX_ENTRIES,
                entry ->
                        Stream.ofNullable(entry.getAttributeValues(directory.attribute()))
                                .flatMap(Stream::of)
                                .map(value -> ChatNames.key(value, domain))
                                .filter(
                                        name ->
                                                name.indexOf(0) < 0
                                                        && listed.getOrDefault(
                                                                        name, Listed.DISABLED)
                                                                == Listed.DISABLED)
                                .forEach(
                                        name -> {
                                            listed.put(name, classify(name, entry));
                                            ids.put(name, AccountStatus.id(entry));
                                        }));
        return listed;
    }

    private Listed classify(String name, Entry entry) {
        if (AccountStatus.isDisabled(entry) || AccountStatus.isExpired(entry, clock.instant())) {
            return Listed.DISABLED;
        }
        boolean person =
                Stream.of("person", "inetOrgPerson", "posixAccount").anyMatch(entry::hasObjectClass)
                        && !entry.hasObjectClass("computer");
        return person
                        && ChatNames.USER.matcher(name).matches()
                        && ChatNames.rejectedInName(name).isEmpty()
                ? Listed.PERSON
                : Listed.OTHER;
    }
}
