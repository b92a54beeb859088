package io.understudy.node.paths;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathRulesTest {

    @ParameterizedTest
    @CsvSource({
        "/var/lib/ldap/data.mdb, /var/lib/ldap",
        "/var/spool/postfix/active/A/1, /var/spool/postfix",
        "/var/lib/private/shop/db/1, /var/lib/private/shop",
        "/var/lib/misc/dnsmasq.leases, /var/lib/misc/dnsmasq.leases",
        "/etc/letsencrypt/archive/shop/key1.pem, /etc/letsencrypt",
        "/etc/ssl/private/shop.key, /etc/ssl/private/shop.key",
        "/etc/ssl/shop/site.key, /etc/ssl/shop",
        "/etc/aliases.db, /etc/aliases.db",
        "/etc/ssh/ssh_host_rsa_key, /etc/ssh/ssh_host_rsa_key",
        "/opt/shop/data/shop.db, /opt/shop",
        "/srv/files/2026/a, /srv/files/2026",
        "/home/ann/notes, /home/ann/notes",
        "/notes, /notes",
        "/var/lib/wiki/cache/a, /var/lib/wiki/cache",
        "/var/lib/wiki/state, /var/lib/wiki/state"
    })
    void aFileIsReplicatedWithItsApplicationsDirectoryButNeverWithOthersFiles(
            String file, String root) {
        assertEquals(root, PathRules.root(file, false, List.of("/var/lib/wiki/images")));
    }

    @ParameterizedTest
    @CsvSource({
        "/var/log/nginx/access.log, true",
        "/opt/shop/error.log.1, true",
        "/run/shop/state, true",
        "/srv/shop/shop.pid, true",
        "/var/lib/leveldb/000003.log, false",
        "/var/cache/bind/Kexample.key, false",
        "/var/lib/understudy-notes/a, false",
        "/running/a, false"
    })
    void logsAreLocalButCachesAndJournalsAreNot(String path, boolean local) {
        assertEquals(local, PathRules.isLocal(path));
    }

    @Test
    void aScanFindsNamedPathsInAnySyntaxAndSkipsComments(@TempDir Path top) throws IOException {
        for (String name :
                List.of("aliases", "aliases.db", "mail", "My Share", "資料", "target", "unused")) {
            Files.createFile(top.resolve(name));
        }
        Path etc = Files.createDirectory(top.resolve("etc"));
        Files.createSymbolicLink(etc.resolve("link"), top.resolve("target"));
        Files.writeString(etc.resolve("site.conf.dpkg-old"), top + "/unused");
        Files.writeString(
                etc.resolve("site.conf"),
                """
                alias_maps = hash:TOP/aliases, nis:mail  # TOP/unused
                ; path = TOP/unused
                location = maildir:TOP/mail/%d/%n
                path = TOP/My Share
                zone { file "TOP/資料"; url http://example.orgTOP/unused; missing TOP/none; };
                """
                        .replace("TOP", top.toString())
                        .replace("\n", "\r\n"));

        assertEquals(
                List.of("My Share", "aliases", "aliases.db", "mail", "target", "資料"),
                ConfigurationScan.of(List.of(etc.toString())).paths().stream()
                        .map(path -> path.getFileName().toString())
                        .toList());
    }
}
