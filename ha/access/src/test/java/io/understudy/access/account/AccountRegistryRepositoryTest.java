package io.understudy.access.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.access.account.model.LocalAccount;
import io.understudy.access.account.model.StoredPassword;
import io.understudy.access.role.Role;
import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.Outcome;
import io.understudy.core.ledger.NoQuorumException;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountRegistryRepositoryTest {

    @TempDir private Path directory;

    private Document document;
    private boolean majority = true;

    private void write(long revision, String text) {
        document =
                new Document(
                        new ConfigurationVersion(1, revision),
                        "id",
                        text,
                        "ann",
                        NodeName.of("beta"),
                        "2026-01-02T12:00:00Z");
    }

    private CompletionStage<Outcome> propose(
            Optional<ConfigurationVersion> expected, String text, String by) {
        if (!majority) {
            return CompletableFuture.failedFuture(new NoQuorumException("nobody answers"));
        }
        Optional<Document> present = Optional.ofNullable(document);
        boolean accepted = present.map(Document::version).equals(expected);
        if (accepted) {
            write(expected.map(ConfigurationVersion::revision).orElse(0L) + 1, text);
        }
        return CompletableFuture.completedFuture(
                new Outcome(accepted, Optional.ofNullable(document)));
    }

    /** Makes the roster of a host as it is after its start. */
    private AccountRegistryRepository started() {
        return new AccountRegistryRepository(
                () -> Optional.ofNullable(document),
                this::propose,
                new BootstrapRegistry(directory.resolve("first.json")));
    }

    private static LocalAccount administrator(String name) {
        StoredPassword password = new StoredPassword(1, "00", "00");
        return new LocalAccount(name, Role.ADMINISTRATOR, password, 1, "2026-01-02", null);
    }

    private static List<String> names(AccountRegistryRepository repository) {
        return repository.registry().accounts().stream().map(LocalAccount::name).toList();
    }

    @Test
    void theFirstHostHasItsAdministratorBeforeOthersJoinAndTheyTakeItOver() throws Exception {
        majority = false;
        started().change("root", registry -> registry.plus(administrator("ann")));
        AccountRegistryRepository again = started();
        assertEquals(List.of("ann"), names(again));
        again.mergeBootstrap();
        assertNull(document);

        majority = true;
        again.mergeBootstrap();
        assertTrue(document.text().contains("\"ann\""), document::text);
        assertEquals(List.of("ann"), names(again));
        assertEquals(List.of(), List.of(directory.toFile().list()));
    }

    @Test
    void whoWasMadeOnTwoLoneHostsIsThereAfterTheyMet() throws Exception {
        majority = false;
        AccountRegistryRepository repository = started();
        repository.change("root", registry -> registry.plus(administrator("ann")));
        majority = true;
        write(1, "{\"accounts\":[]}");
        repository.change("root", registry -> registry.plus(administrator("bob")));
        repository.mergeBootstrap();
        assertEquals(List.of("ann", "bob"), names(repository));
    }

    @Test
    void ofTwoChangesAtOnceOnALoneHostNeitherIsLost() throws Exception {
        majority = false;
        AccountRegistryRepository repository = started();
        AtomicBoolean first = new AtomicBoolean(true);
        repository.change(
                "root",
                registry -> {
                    if (first.getAndSet(false)) {
                        repository.change("root", other -> other.plus(administrator("bob")));
                    }
                    return registry.plus(administrator("ann"));
                });
        assertEquals(List.of("ann", "bob"), names(repository).stream().sorted().toList());
    }

    @Test
    void whereMembersKeepARollNothingChangesWithoutAMajority() {
        write(1, "{\"accounts\":[]}");
        majority = false;
        AccountRegistryRepository repository = started();
        RefusedException refused =
                assertThrows(
                        RefusedException.class,
                        () ->
                                repository.change(
                                        "root", registry -> registry.plus(administrator("ann"))));
        assertEquals(ErrorCode.NO_MAJORITY, refused.code());
        assertTrue(Files.notExists(directory.resolve("first.json")));
    }
}
