package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.os.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CronCopyTest {

    private static final Path SCRIPT = Path.of("/etc/cron.d/.job-run");

    @TempDir private Path directory;

    /** Runs a job with a runuser that changes no user, and prints the one that it was given. */
    private String run(CronCopy copy, int job) throws IOException {
        String script =
                "runuser() { echo \"$2 [${LD_PRELOAD:-}]\"; shift 3; \"$@\"; }\n"
                        + copy.script().replace("exec /sbin/runuser", "runuser");
        Path file = Files.writeString(directory.resolve("run"), script, ISO_8859_1);
        return Command.of("sh", file.toString(), Integer.toString(job))
                .run(Duration.ofSeconds(30))
                .output();
    }

    @Test
    void aUsersVariablesAndCommandsApplyOnlyAfterRootIsGivenUp() throws IOException {
        CronCopy copy =
                CronCopy.of(
                        List.of(
                                "LD_PRELOAD = libm.so.6",
                                "NAME='a $(b) c'",
                                "MAILTO=-oQ/tmp",
                                "*/5 * * * mon-fri echo \"$NAME\" 'it'\\''s' 5\\% %input%more",
                                "@daily echo two"),
                        Optional.of("ann"),
                        "",
                        SCRIPT);

        assertEquals(
                """
                MAILTO=ann
                */5 * * * mon-fri root /bin/sh /etc/cron.d/.job-run 1%input%more
                MAILTO=ann
                @daily root /bin/sh /etc/cron.d/.job-run 2
                """,
                copy.table());
        assertEquals("ann []\na $(b) c it's 5%\n", run(copy, 1));
        assertEquals("ann []\ntwo\n", run(copy, 2));
    }

    @Test
    void aSystemTableNamesTheUserInEachLineAndKeepsItsRecipient() throws IOException {
        CronCopy copy =
                CronCopy.of(
                        List.of("MAILTO=ops@example.org", "0 3 * * *\twww-data  A=1; echo $A"),
                        Optional.empty(),
                        "",
                        SCRIPT);

        assertEquals(
                "MAILTO=\"ops@example.org\"\n0 3 * * * root /bin/sh /etc/cron.d/.job-run 1\n",
                copy.table());
        assertEquals("www-data []\n1\n", run(copy, 1));
    }
}
