package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;

/** Two packaged servers with a directory, whose databases a test is to adopt. */
abstract class AdoptedPair {

    private static final String UPLOADS =
            """
            mkdir /srv/site
            cat > /srv/upload.sh <<'END'
            while sleep 0.2; do
                name=$(hostname)-$(date +%s%N)
                head -c 4096 /dev/urandom > /srv/next && mv /srv/next /srv/site/$name.dat
            done
            END
            """;

    BareHosts hosts;

    void install(GuidePair pair) throws IOException, InterruptedException {
        for (String node : Layout.NODES) {
            hosts.download(node, BuiltPackages.debs());
            hosts.type(node, "apt install -y /tmp/understudy_*.deb\n" + UPLOADS);
        }
        pair.typeSetup(ALPHA, "understudy setup --name alpha --other beta@10.77.0.2 --yes");
        pair.typeSetup(BETA, "understudy join CODE");
        pair.awaitSetup();
        // Setup waits for beta's heartbeat; its REST interface answers some seconds later.
        pair.awaitOutput(BETA, "curl -s http://10.77.0.2:8080/health/ready", "understudy-ready");
    }

    /** Returns checksum and name of each file. */
    List<String> files(String node) {
        return hosts.type(node, "sha256sum /srv/site/*.dat").lines().toList();
    }

    void assertHasFiles(String node, List<String> expected) {
        List<String> present = files(node);
        assertEquals(
                List.of(),
                expected.stream().filter(file -> !present.contains(file)).toList(),
                "files are missing or differ on " + node);
    }
}
