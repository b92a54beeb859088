package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.os.files.ReleaseCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher script of an installed release, with a Java that prints its home's jar. */
class ReleaseCopyTest {

    private static final String INSTALL =
            """
            rm -rf home
            mkdir -p home/bin home/libexec home/lib/cli
            cp "$CHECKOUT/bin/understudy" home/bin
            cp "$CHECKOUT/tools/packages/libexec/copy-release" home/libexec
            cd home
            echo release %1$s > lib/cli/a.jar
            sha256sum bin/* lib/cli/* > SHA256SUMS
            echo %1$s-$(sha256sum < SHA256SUMS | cut -c1-12) > BUILD
            cd ..
            """;

    @TempDir Path directory;

    @BeforeEach
    void installRelease1() throws Exception {
        shell(
                """
                mkdir -p java/bin
                echo 'JAVA_VERSION="17"' > java/release
                cat > java/bin/java <<'END'
                #!/bin/sh
                for word; do
                    case $word in -Dunderstudy.home=*) home=${word#*=} ;; esac
                done
                eval "${MEANWHILE:-}"
                cat "$home/lib/cli/a.jar"
                END
                chmod +x java/bin/java
                """
                        + INSTALL.formatted(1));
    }

    @Test
    void aRunningNodeAndItsDaemonsKeepTheirReleaseUntilARestart() throws Exception {
        String upgrade =
                "unset MEANWHILE\n"
                        + INSTALL.formatted(2)
                        + """
                        home/libexec/copy-release
                        home/bin/understudy status
                        home/bin/understudy radius --config x
                        """;
        assertEquals(
                "release 2\nrelease 1\nrelease 1\n",
                shell("MEANWHILE='" + upgrade + "' home/bin/understudy node --config x"));

        assertEquals("release 2\n", shell("home/bin/understudy node run --config x"));
        assertEquals(shell("cat home/BUILD"), shell("ls -A cache"));
    }

    @Test
    void aBuildOnTrialGivesWayAfterThreeStartsUntilThePreviousIsInstalledAgain() throws Exception {
        String start = "home/bin/understudy node --config x 2> /dev/null";
        shell(start);
        ReleaseCache cache =
                new ReleaseCache(
                        directory.resolve("home"),
                        directory.resolve("cache").resolve(shell("cat home/BUILD").strip()));
        shell(INSTALL.formatted(2));
        cache.select(cache.installed(), Optional.of("u1"));

        assertEquals(
                "release 2\nrelease 2\nrelease 2\nrelease 1\nrelease 1\n",
                shell((start + "\n").repeat(5)));
        assertEquals(Optional.of("u1"), cache.failedUpgrade());
        assertEquals("release 1\n", shell("home/bin/understudy status"));
        assertEquals(
                "release 2\n",
                shell("UNDERSTUDY_BUILD=$(cat home/BUILD) home/bin/understudy status"));
        assertTrue(cache.isPinned());

        shell(INSTALL.formatted(1) + "home/libexec/copy-release");
        assertFalse(cache.isPinned());
    }

    /** Release 2 is installed, and the command is run by a service of a node on release 1. */
    @ParameterizedTest
    @CsvSource({
        "node run --config x, 64m urgent member release 2",
        "node --config x, 64m urgent member release 2",
        "--lang en node run --config x, 64m urgent member release 2",
        "node run-witness --config x, 64m urgent member release 2",
        "witness --config x, 64m urgent member release 2",
        "node run --help, 64m release 2",
        "node stop, 64m release 2",
        "service run radius --config x, 1g release 1",
        "radius --config x, 1g release 1",
        "service run presence --config x, 256m release 1",
        "presence --config x, 256m release 1",
        "devices --config x, 256m release 1",
        "licences --config x, 256m release 1",
        "radius users list, 64m release 2",
        "devices list, 256m release 2",
        "radius import --users x, 1g release 2",
        "config import dbman x, 1g release 2",
        "--lang=en alarms check, 96m release 2",
        "backup create x, 512m release 2",
        "backup standby check x, 64m release 2",
    })
    void theCommandDecidesOnHeapPriorityAndRelease(String command, String start) throws Exception {
        shell(
                """
                cp -r home node-release
                mkdir tools
                printf '#!/bin/sh\\necho 0' | tee tools/id > tools/nice
                chmod +x tools/*
                cat > describe <<'END'
                for word; do
                    case $word in
                        -Xmx*) printf '%s ' "${word#-Xmx}" ;;
                        -Dunderstudy.urgent=true) printf 'urgent ' ;;
                    esac
                done
                printf %s "${UNDERSTUDY_INSTALLATION:+member }"
                END
                """
                        + INSTALL.formatted(2));
        assertEquals(
                start + "\n",
                shell(
                        "PATH=$PWD/tools:$PATH MEANWHILE='. ./describe' UNDERSTUDY_RELEASE=node-release"
                                + " home/bin/understudy "
                                + command));
    }

    @Test
    void aPinnedBuildGetsTheArgumentsAsTheyWereTyped() throws Exception {
        shell("home/libexec/copy-release; cp home/BUILD cache/pinned\n" + INSTALL.formatted(2));
        String output = shell("MEANWHILE='echo \"$*\"' home/bin/understudy cluster upgrade status");
        assertTrue(output.endsWith(".Main cluster upgrade status\nrelease 1\n"), output);
    }

    @ParameterizedTest
    @CsvSource({"17, '', bundled", "17, --server /opt/payara6, release 1", "21, '', release 1"})
    void theBundledJavaReplacesOnlyAnOldOne(int version, String option, String output)
            throws Exception {
        shell(
                """
                echo 'JAVA_VERSION="%d"' > java/release
                cd home
                mkdir -p runtime/bin
                echo 'JAVA_VERSION="25"' > runtime/release
                printf '#!/bin/sh\\necho bundled' > runtime/bin/java
                chmod +x runtime/bin/java
                rm BUILD
                """
                        .formatted(version));
        assertEquals(output + "\n", shell("home/bin/understudy node --config x " + option));
    }

    @Test
    void aHalfReplacedInstallationIsNotCopied() throws Exception {
        String output =
                shell("echo other > home/lib/cli/a.jar; home/bin/understudy node --config x");
        assertTrue(output.contains("stop this member before an upgrade"), output);
        assertTrue(output.endsWith("other\n"), output);
        assertEquals("", shell("ls -A cache"));
    }

    private String shell(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script);
        builder.environment().put("CHECKOUT", Path.of("../..").toAbsolutePath().toString());
        builder.environment().put("JAVA_HOME", directory.resolve("java").toString());
        builder.environment().put("UNDERSTUDY_CACHE", directory.resolve("cache").toString());
        Process process = builder.directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
