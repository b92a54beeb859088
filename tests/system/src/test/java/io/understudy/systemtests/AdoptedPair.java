package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

    void makeDirectory() {
        Layout.NODES.forEach(node -> hosts.type(node, UPLOADS));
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
