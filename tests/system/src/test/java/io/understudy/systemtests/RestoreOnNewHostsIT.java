package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An SQLite application on a mirror is restored on new hosts that lack its account. */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(284)
class RestoreOnNewHostsIT extends ApplicationPair {

    private static final String INSTALL = script("stores.sh") + " install";
    private static final String PASSPHRASE = "echo a-long-passphrase-of-this-test >passphrase; ";
    private static final String ARCHIVE = " site.backup --passphrase-file passphrase";

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void theApplicationRunsWithItsData() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts made = BareHosts.makeClient()) {
            hosts = made;
            String archive = backUp();
            bootAndRun(INSTALL + "; systemctl stop ledger; userdel ledger; rm -r /var/lib/ledger");
            installPackage();
            restore(archive);
            store("after");
            awaitStandby(ALPHA);
            await(ALPHA, "understudy switchover ledger");
            store("moved");
            assertEquals(List.of("after", "before", "moved"), wordsOn(BETA));
        }
    }

    /** Returns the archive in Base64. */
    private String backUp() throws IOException, InterruptedException {
        bootAndRun(INSTALL);
        pairHosts();
        run(ALPHA, "understudy protect ledger --address 10.77.0.105/24 --yes");
        store("before");
        run(ALPHA, PASSPHRASE + "understudy backup create" + ARCHIVE);
        return run(ALPHA, "base64 site.backup");
    }

    private void restore(String archive) {
        run(ALPHA, PASSPHRASE + "base64 -d >site.backup <<END\n" + archive + "\nEND");
        CompletableFuture<Void> restoring =
                hosts.beginSetup(
                        ALPHA, "understudy backup restore-cluster" + ARCHIVE + " || echo exit $?");
        run(BETA, "understudy join " + hosts.awaitCode(ALPHA));
        restoring.join();
        assertContains(run(ALPHA, "cat shown"), "belonged to ledger", "exit 1");

        onBoth("useradd --system ledger");
        await(ALPHA, "understudy backup restore-files" + ARCHIVE + " ledger --yes");
    }

    private void store(String word) {
        await(
                CLIENT,
                """
                python3 -c 'import socket
                server = socket.create_connection(("10.77.0.105", 7100), 5)
                server.send(b"%s")
                assert server.recv(9) == b"stored\\n"'\
                """
                        .formatted(word));
    }

    private List<String> wordsOn(String host) {
        return run(
                        host,
                        """
                        runuser -u ledger -- python3 -c 'import sqlite3
                        for row in sqlite3.connect("/var/lib/ledger/ledger.db").execute("select word from t order by 1"): print(*row)'
                        """)
                .lines()
                .toList();
    }
}
