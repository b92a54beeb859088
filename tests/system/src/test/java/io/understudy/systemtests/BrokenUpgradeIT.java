package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.LaterPackages.Defect;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** {@code understudy upgrade} to broken builds and then to a corrected one, with a witness. */
@Tag("system")
@Tag("slow")
@Order(16)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BrokenUpgradeIT extends UpgradeScenario {

    private static final String UPGRADE = "understudy upgrade --no-backup --soak 5s --yes";

    @Test
    @Order(1)
    void aBuildThatDoesNotStartIsRolledBackOnTheWitnessToo() throws Exception {
        site.addWitness(BuiltPackages.debs());
        assertRolledBack(later.make("1.1.1+2", Defect.NO_APPLICATION), "did not start on beta");
    }

    @Test
    @Order(2)
    void aBuildThatDoesNotServeIsRolledBack() throws Exception {
        assertRolledBack(
                later.make("1.1.1+3", Defect.NO_RADIUS),
                "Service radius of radius is not running on beta");
    }

    @Test
    @Order(3)
    void aCorrectedBuildReplacesThePinnedOne() throws Exception {
        install(later.make("1.1.1+4", Defect.NONE));
        succeed(ALPHA, UPGRADE);
        for (String member : Layout.MEMBERS) {
            assertTrue(running(member).startsWith("1.1.1+4-"), member);
            hosts.type(
                    member,
                    "cd /var/cache/understudy; test ! -e pinned -a ! -e trial; test $(ls -d 1.* | wc -l) = 2");
        }
    }

    private static void assertRolledBack(List<Path> packages, String cause) {
        List<String> before = Layout.MEMBERS.stream().map(UpgradeScenario::running).toList();
        install(packages);
        assertFails(UPGRADE, "was rolled back. ", cause);
        assertEquals(before, Layout.MEMBERS.stream().map(UpgradeScenario::running).toList());
    }

    private static void install(List<Path> packages) {
        for (String member : Layout.MEMBERS) {
            hosts.download(member, packages);
            hosts.type(
                    member,
                    "apt install -y /tmp/understudy"
                            + (member.equals(WITNESS) ? "-witness" : "")
                            + "_*.deb");
        }
        site.bringHome();
    }
}
