package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs checksums with a new key, and checks them by the manual's command. */
@Tag("system")
@Tag("full")
class PackageChecksumsIT {
    private static final String SCRIPT =
            """
        sign=$PWD/tools/packages/write-checksums
        check=$(grep -o 'gpg --verify[^`]*' docs/operate/security.md)
        cd "$0"
        export GNUPGHOME=$PWD
        trap 'gpgconf --kill all' EXIT
        gpg --batch --passphrase '' --quick-generate-key packager@understudy.example ed25519
        echo original > understudy_1_amd64.deb
        PACKAGE_KEY=packager@understudy.example "$sign" .
        PACKAGE_KEY=packager@understudy.example "$sign" "$PWD"
        mkdir download && mv SHA256SUMS* understudy_* download && cd download
        sh -c "$check" && echo "= signed"
        echo changed > understudy_1_amd64.deb
        sh -c "$check" || echo "= changed"
        PACKAGE_KEY=unknown "$sign" . || echo "= unknown key"
        PACKAGE_KEY= "$sign" .
        sh -c "$check" || echo "= unsigned"
        """;

    @Test
    void onlyUnchangedAndSignedPackagesPass(@TempDir Path directory) throws Exception {
        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/gpg-agent")), "there is no GnuPG");
        String output = BuiltPackages.succeed("sh", "-ec", SCRIPT, directory.toString());
        assertEquals(
                List.of("= signed", "= changed", "= unknown key", "= unsigned"),
                output.lines().filter(line -> line.startsWith("= ")).toList(),
                output);
    }
}
