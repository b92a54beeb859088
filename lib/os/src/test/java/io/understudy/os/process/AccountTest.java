package io.understudy.os.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs root, and the user {@code postgres} of Debian's package. */
@Tag("full")
class AccountTest {

    private static final Optional<Account> POSTGRES =
            Optional.of(new Account("postgres", "postgres"));

    @Test
    void dataOfNobodyKeepsItsAccountOnAHostWithPostgres(@TempDir Path data) throws IOException {
        Account nobody = new Account("nobody", "nogroup");
        nobody.own(data);

        assertEquals(Optional.of(nobody), Account.unprivileged(data));
    }

    @Test
    void missingDataAndDataOfRootGetPostgres(@TempDir Path data) throws IOException {
        assertEquals(POSTGRES, Account.unprivileged(data.resolve("missing")));
        assertEquals(POSTGRES, Account.unprivileged(data));
    }
}
