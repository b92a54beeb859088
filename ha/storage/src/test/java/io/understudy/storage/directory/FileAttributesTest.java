package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.sh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ACLs and extended attributes, set and compared with the system's tools. */
@Tag("full")
class FileAttributesTest extends FilePair {

    private static final String DESCRIBE =
            """
            find . -path ./.understudy -prune -o -print | sort | while read -r f; do
                getfattr -h -d -m - -e hex "$f"; [ -L "$f" ] || getfacl "$f"
            done
            """;

    @BeforeEach
    void requireRootAndTools() throws Exception {
        assumeTrue(sh(directory, "id -u").equals("0"), "needs root");
        assumeTrue(!sh(directory, "command -v setfacl || true").isEmpty(), "needs acl");
    }

    private void changeAttributes(String script) throws Exception {
        change(script);
        assertEquals(sh(alpha.root, DESCRIBE), sh(beta.root, DESCRIBE));
        assertEquals(Optional.empty(), facts(beta).problem());
    }

    @Test
    void copiesChangesAndRemovesThemOnEveryKindOfEntry() throws Exception {
        start(alpha, beta, 1);
        changeAttributes(
                """
                echo 1 > f; chown root:users f; chmod 600 f; setfacl -m u:www-data:rw,u:54321:r f
                mkdir d; setfacl -m g:users:rx,d:u:nobody:rwx d; echo 2 > d/inherits
                setfacl -m u:nobody:x .; ln -s f link; setfattr -h -n trusted.link -v 1 link
                setfattr -n user.binary -v 0x00ff80 f; setfattr -n user.empty d
                setfattr -n "user.$(printf 'caf\\351')" -v "$(seq 300)" f
                echo 3 > program; chmod 4755 program; setcap cap_net_bind_service=ep program
                """);
        changeAttributes(
                "setfattr -n user.binary -v 2 f; setfacl -m d:u:nobody:r d; chmod 755 program");
        changeAttributes("setfacl -x u:www-data f; setfattr -h -n trusted.link -v 2 link");
        changeAttributes(
                "setfacl -b f .; setfacl -k d; setfattr -x user.empty d; setcap -r program");
        assertEquals(List.of(), beta.setAside);
    }

    @Test
    void aCopyInheritsNothingFromTheStandbysTopDirectory() throws Exception {
        sh(beta.root, "setfacl -m d:u:nobody:rwx .");
        start(alpha, beta, 1);
        changeAttributes("echo 1 > f; mkdir d; chmod 770 f d");
    }

    @Test
    void aChangeDoesNotReachAnotherNameOfTheStandbysFile() throws Exception {
        sh(alpha.root, "echo 1 > a; cp -p a b");
        sh(beta.root, "cp -p %s/a a; ln a b".formatted(alpha.root));
        start(alpha, beta, 1);
        changeAttributes("setfacl -m u:nobody:rw b");
    }

    @Test
    void accountsAreMatchedByNameAndAnUnknownOneIsReported() throws Exception {
        sh(
                directory,
                """
                sed 's/^www-data:x:[0-9]*/www-data:x:54321/' /etc/passwd > passwd
                echo 'only-alpha:x:54322:54322::/:/bin/false' >> passwd
                sed 's/^users:x:[0-9]*/users:x:54323/' /etc/group > group
                mkdir -p other/site; cd other/site; echo 1 | tee known unknown unknown2 nameless
                setfacl --set u::rw,u:54321:rw,g::-,g:54323:r,o::- known
                setfacl --set u::rw,u:54321:rw,u:54322:-,g::r,o::r unknown unknown2
                setfacl --set u::rw,u:$(id -u www-data):rw,g::-,o::- nameless
                """);
        beta.files.follow(new Epoch(1));
        ProcessBuilder node =
                TestNode.java(TestNode.class, "other", "0", "" + beta.port(), "active");
        String accounts =
                "mount --bind passwd /etc/passwd; mount --bind group /etc/group; exec \"$@\"";
        node.command().addAll(0, List.of("unshare", "--mount", "sh", "-ec", accounts, "sh"));
        Process active = node.directory(directory.toFile()).start();
        try {
            assertEquals("ready", active.inputReader().readLine());
            TestNode.sync(active);
            assertEquals(
                    "user::rw- user:www-data:rw- group::--- group:users:r-- mask::rw- other::---",
                    acl("known"));
            assertEquals(
                    "user::rw- user:www-data:rw- group::--- mask::rw- other::---", acl("unknown"));
            assertEquals("user::rw- group::--- mask::rw- other::---", acl("nameless"));
            assertProblem("site/nameless names #");

            sh(directory, "rm other/site/nameless");
            TestNode.sync(active);
            TestNode.sync(active);
            assertProblem("site/unknown names only-alpha");

            sh(directory, "setfacl -x u:54322 other/site/unknown*");
            TestNode.sync(active);
            assertEquals(Optional.empty(), facts(beta).problem());
        } finally {
            active.destroyForcibly().waitFor();
        }
    }

    /** tmpfs takes an ACL that does not fit into a block of ext4. */
    @Test
    void anAclThatCannotBeStoredReducesTheModeAndIsReported() throws Exception {
        String large = "setfacl -m u:nobody:-,$(seq -s, -f u:%g:rw 50000 50600) ";
        assumeTrue(sh(directory, ": > probe; " + large + "probe || true").contains("No space"));
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "understudy-files");
        try (TestNode active = new TestNode(memory, 0)) {
            active.peerPort = beta.port();
            sh(active.root, "echo 1 > f; chmod 644 f; setfacl -m u:www-data:rw f");
            start(active, beta, 1);
            sh(active.root, large + "f");
            sync(active);
            assertEquals("user::rw- group::--- other::---", acl("f"));
            assertProblem(
                    "cannot store the attribute system.posix_acl_access of "
                            + beta.root.toRealPath()
                            + "/f");
        } finally {
            sh(directory, "rm -rf " + memory + " || rm -rf " + memory);
        }
    }

    /** The kernel decides, for random ACLs, what a user in any set of groups may do. */
    @Test
    void aReducedAclAdmitsNobodyWhomTheOriginalRefuses() throws Exception {
        Random random = new Random(1);
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < 60; i++) {
            script.append(": > %d; chgrp 50 %<d; setfacl --set u::7".formatted(i));
            for (String who :
                    List.of("u:60001", "u:60002", "g:", "g:60003", "g:60004", "m:", "o:")) {
                script.append(",%s:%d".formatted(who, Math.min(7, random.nextInt(12))));
            }
            script.append(
                    " %d; cp -p %<d %<d.some; cp %<d %<d.none; chgrp 50 %<d.none\n".formatted(i));
        }
        sh(alpha.root, script.toString());
        FileTree tree = new FileTree(alpha.root, Clock.systemUTC());
        for (int i = 0; i < 60; i++) {
            FileEntry entry = tree.stat("" + i).orElseThrow();
            Acl acl = Acl.fromText(entry.attributes().extended().values().get(Acl.ACCESS));
            Acl some = acl.without(one -> random.nextBoolean());
            int mode = entry.attributes().mode();
            tree.setAttributes(
                    i + ".some",
                    entry.withExtended(ExtendedAttributes.of(Map.of(Acl.ACCESS, some.toText()))));
            Files.setAttribute(
                    alpha.root.resolve(i + ".none"), "unix:mode", acl.modeWithoutAcl(mode));
        }
        String admitted =
                sh(
                        alpha.root,
                        """
                        for user in 60001 60009; do for groups in 9 50 60003 50,60004 60003,60004; do
                            setpriv --reuid $user --regid 9 --groups $groups sh -c '
                                for i in $(seq 0 59); do for right in -r -w -x; do for copy in some none; do
                                    if [ $right $i.$copy ]; then [ $right $i ] && echo same || echo wider; fi
                                done; done; done'
                        done; done | sort -u
                        """);
        assertEquals("same", admitted);
    }

    private String acl(String file) throws Exception {
        return sh(beta.root, "getfacl -cE " + file + " | xargs");
    }

    private void assertProblem(String words) {
        String problem = facts(beta).problem().orElse(Phrase.plain("")).toString();
        assertTrue(problem.contains(words), problem);
    }
}
