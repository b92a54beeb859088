package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The previous release, with a witness, is upgraded to a build that does not start. It is then
 * upgraded to this build, and the command and its coordinator are killed halfway.
 */
@Tag("system")
@Tag("slow")
@Order(16)
class BrokenUpgradeIT {

    private static final String UPGRADE = "understudy cluster upgrade --no-backup --yes --soak ";

    /** Copies the package $0 to $1, with an application that cannot be deployed. */
    private static final String BREAK =
            """
            # In memory, because the hosts' disks share this machine's.
            work=$(mktemp -d /dev/shm/understudy-package-XXXXXX)
            trap 'rm -rf "$work"' EXIT
            dpkg-deb --raw-extract "$0" "$work/tree"
            cd "$work/tree/usr/lib/understudy"
            test ! -e understudy.war || echo 'no archive' > understudy.war
            cut -c67- SHA256SUMS | xargs -d '\\n' sha256sum > ../sums
            mv ../sums SHA256SUMS
            version=$(cut -d+ -f1 BUILD)+0broken
            echo "$version-$(sha256sum < SHA256SUMS | cut -c1-12)" > BUILD
            cd "$work/tree"
            sed -i "s/^Version: .*/Version: $version/" DEBIAN/control
            rm DEBIAN/md5sums
            dpkg-deb --root-owner-group -Znone --build . "$1"
            """;

    private UpgradeSite site;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void aBrokenBuildIsRolledBackAndTheNextUpgradeOutlivesACrash() throws Exception {
        // The hosts see the checkout.
        Path broken =
                Files.createTempDirectory(
                        BuiltPackages.checkout().resolve("tests/system/target"), "broken-build-");
        try (UpgradeSite installed = UpgradeSite.install()) {
            site = installed;
            site.quickStart().addWitness(ReleasedBuild.debs());
            site.type(
                    ALPHA,
                    "understudy backup schedule '0 0 1 1 *' --directory /srv/share"
                            + " --point-in-time --passphrase-file passphrase");
            List<Path> packages = breakPackages(broken);
            awaitSavedLog(Instant.EPOCH);
            site.type(
                    ALPHA,
                    "understudy db shell -c \"CREATE TABLE notes AS SELECT 'only in the log'\"");
            Instant written = Instant.now();
            RadiusLogins logins = RadiusLogins.start(site.pair());

            upgradeToABuildThatDoesNotStart(packages);
            awaitSavedLog(written);
            site.type(
                    ALPHA, "cp -a /srv/share saved; understudy backup schedule --no-point-in-time");
            upgradeThroughACrash();

            site.assertNothingLost(logins, "a failed and an interrupted upgrade");
            // This build restores what the previous release has saved.
            site.type(
                    ALPHA,
                    """
                    understudy backup export saved --passphrase-file passphrase --output dump.sql
                    grep -q 'only in the log' dump.sql
                    """);
        } finally {
            ClusterFiles.delete(broken);
        }
    }

    private static List<Path> breakPackages(Path directory) throws Exception {
        List<Path> made = new ArrayList<>();
        for (Path current : BuiltPackages.debs()) {
            Path copy = directory.resolve(current.getFileName());
            BuiltPackages.succeed("sh", "-ec", BREAK, current.toString(), copy.toString());
            made.add(copy);
        }
        return made;
    }

    private void upgradeToABuildThatDoesNotStart(List<Path> packages) throws IOException {
        List<List<String>> before = Layout.MEMBERS.stream().map(site::runningBuilds).toList();
        Layout.MEMBERS.forEach(member -> site.installOn(member, packages));
        site.quickStart().bringHome();

        String output = site.type(ALPHA, UPGRADE + "5s", 1);

        assertTrue(output.contains("was rolled back. "), output);
        assertTrue(output.contains("did not start on beta"), output);
        assertEquals(ALPHA, site.quickStart().awaitRedundancy());
        assertEquals(before, Layout.MEMBERS.stream().map(site::runningBuilds).toList());
        site.load().assertNothingLost();
    }

    private void upgradeThroughACrash() throws Exception {
        for (String member : Layout.MEMBERS) {
            site.installOn(member, BuiltPackages.debs());
        }
        site.quickStart().bringHome();
        site.type(ALPHA, UPGRADE + "20s > upgrading 2>&1 &\necho $! > upgrading.pid");
        Await.until(
                "beta serves",
                UpgradeSite.LIMIT,
                () -> site.type(ALPHA, "cat upgrading"),
                () -> {
                    Await.pass(Duration.ofSeconds(1));
                    // Fails at once if the command has ended.
                    return site.type(ALPHA, "cat upgrading; kill -0 $(cat upgrading.pid)")
                            .contains("beta is serving");
                });

        String coordinator = site.quickStart().process(ALPHA, QuickStart.APP_SERVER);
        site.type(ALPHA, "kill -9 $(cat upgrading.pid) " + coordinator);
        String paused = site.type(BETA, "understudy cluster upgrade pause");
        assertTrue(paused.contains("is paused at step"), paused);
        site.pair().awaitOutput(BETA, "understudy alarms --json", "UPGRADE_PAUSED");
        String resumed = site.type(BETA, "understudy cluster upgrade resume");

        assertTrue(resumed.contains("is done"), resumed);
        assertEquals(ALPHA, site.quickStart().awaitRedundancy());
        for (String member : Layout.MEMBERS) {
            assertEquals(List.of(site.installedBuild(member)), site.runningBuilds(member), member);
            site.type(
                    member,
                    """
                    cd /var/cache/understudy
                    test ! -e pinned -a ! -e trial
                    test $(ls -d 1.* | wc -l) = 2
                    """);
        }
    }

    private void awaitSavedLog(Instant since) {
        Await.until(
                "the saved log",
                Duration.ofMinutes(4),
                () -> site.hosts().at(ALPHA).type("understudy backup status").output(),
                () -> {
                    Await.pass(Duration.ofSeconds(1));
                    return windowEnds().stream().anyMatch(to -> Instant.parse(to).isAfter(since));
                });
    }

    private List<String> windowEnds() {
        try {
            return site.pair()
                    .request(ALPHA, "GET", "cluster-backup", "")
                    .at("/stores/0/windows")
                    .findValuesAsText("to");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
