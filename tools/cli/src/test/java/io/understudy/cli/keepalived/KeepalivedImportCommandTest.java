package io.understudy.cli.keepalived;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.text.CommandTexts;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.service.Probe;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeepalivedImportCommandTest {

    private static final String WEB =
            """
            ! Configuration File for keepalived
            global_defs {
               router_id web1
               smtp_server 127.0.0.1
            }
            vrrp_script chk_nginx {
                script "/usr/bin/pgrep -x nginx"   # 检查
                interval 2
                fall 3
                rise 2
                timeout 5
            }
            vrrp_instance VI_1 {
                state MASTER
                interface eth0
                virtual_router_id 51
                priority 100
                preempt_delay 300
                authentication {
                    auth_type PASS
                    auth_pass s3cret
                }
                virtual_ipaddress {
                    10.77.0.100/24 label eth0:1
                }
                track_script {
                    chk_nginx
                }
                notify_master "/etc/dns point 'a b'"
            }
            """;

    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);
    @TempDir private Path directory;

    @Test
    void typicalConfigurationBecomesAGroupAndTheRestIsListed() throws IOException {
        GroupConfiguration group = convert(WEB, "--group", "web");

        assertEquals(
                valid(
                        """
                        group: web
                        nodes: [alpha, beta]
                        fallback: automatic
                        timers: { probe-limit: 5s, fallback-healthy: 5m }
                        instances:
                          - name: VI_1
                            addresses: ["10.77.0.100/24 dev eth0"]
                            services:
                              - name: chk_nginx
                                kind: probe
                                probe: { command: [/usr/bin/pgrep, -x, nginx] }
                                interval: 2s
                                delay: 4s
                                after: []
                            hooks:
                              after-start: { run: [/etc/dns, point, a b], limit: 1m }
                        """),
                group);
        assertListed(Reason.VRRP, ":3  router_id", ":19  authentication");
        assertListed(Reason.ALERTS, ":4  smtp_server");
        assertListed(Reason.UNSUPPORTED, ":10  rise");
        assertListed(Reason.ADDRESS_OPTION, ":24  label");
        assertFalse((terminal.out() + terminal.err()).contains("s3cret"));
    }

    @Test
    void fileAsPeopleSaveItGivesTheSameGroup() throws IOException {
        GroupConfiguration clean = convert(WEB);
        for (byte[] saved :
                List.of(
                        ("\uFEFF" + WEB.replace("\n", "\r\n")).getBytes(UTF_8),
                        WEB.getBytes(UTF_16),
                        WEB.getBytes(Charset.forName("GBK")),
                        WEB.replace("    ", "\u00A0\u3000").strip().getBytes(UTF_8),
                        WEB.replace(" {\n", "\n{\n").getBytes(UTF_8),
                        WEB.replace(" {\n", "{ ").replace("\n    }", "}").getBytes(UTF_8))) {
            Path file = Files.write(directory.resolve("saved.conf"), saved);
            assertEquals(ExitCode.DONE, run(file), terminal.err());
            assertEquals(clean, valid(terminal.out()));
        }
    }

    @Test
    void secondFileSuppliesHomesAndInterfaces() throws IOException {
        String own =
                instance("A", 1, "priority 90\ninterface eth0") + instance("B", 2, "priority 150");
        String other =
                instance("X", 1, "priority 100\ninterface ens192")
                        + instance("B", 2, "priority 100")
                        + instance("C", 3, "");

        GroupConfiguration group = convert(own, write("peer.conf", other).toString());

        assertEquals(GroupConfiguration.Assignment.BALANCED, group.assignment());
        assertEquals(
                List.of("beta", "alpha"),
                group.instances().stream().map(i -> i.home().value()).toList());
        assertEquals(
                List.of("10.77.0.101/24 dev eth0 on alpha, ens192 on beta"),
                group.instances().get(0).addresses());
        assertListed(Reason.PEER, "  vrrp_instance C");
    }

    @ParameterizedTest
    @CsvSource({
        "state MASTER, alpha, AUTOMATIC",
        "state BACKUP, beta, AUTOMATIC",
        "state BACKUP|nopreempt, alpha, MANUAL",
        "state MASTER|nopreempt, alpha, AUTOMATIC",
        "@alpha priority 50|@^alpha priority 60|@beta nopreempt, beta, MANUAL"
    })
    void stateAndPriorityChooseHomeAndFailback(String lines, String home, String failback)
            throws IOException {
        GroupConfiguration group = convert(instance("A", 1, lines.replace('|', '\n')));

        assertEquals(home, group.nodes().get(0).value());
        assertEquals(failback, group.fallback().name());
    }

    @Test
    void syncGroupBecomesOneInstanceWhoseHookRunsEveryScript() throws Exception {
        Path log = directory.resolve("log");
        Path script = write("notify", "printf '%s|' \"$@\" >> " + log + "; exit 1");
        String text =
                "vrrp_sync_group G.1 {\n group {\n A\n B\n NOPE\n }\n notify \"sh %s\"\n}\n"
                                .formatted(script)
                        + instance(
                                "A",
                                1,
                                "notify_master \"sh %s \\\"it's $HOME\\\"\"".formatted(script))
                        + instance("B", 2, "notify_backup /b\nnotify_fault /f\nnotify_stop /b");

        InstanceConfiguration instance = convert(text).instances().get(0);

        assertEquals("G_1", instance.name().value());
        assertEquals(List.of("10.77.0.101/24", "10.77.0.102/24"), instance.addresses());
        exitCode(instance.hooks().get(0).run());
        assertEquals("it's $HOME|GROUP|G.1|MASTER|0|", Files.readString(log));
        assertListed(Reason.UNDEFINED, ":5  NOPE");
        assertListed(Reason.NOTIFY, "  notify_fault");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '~',
            textBlock =
                    """
                    script "test 'a#b' != '!'" ! comment           ¦ 0
                    script "[[ -d / ]] && exit 3 || exit 0"        ¦ 3
                    script "echo a b | grep -q \\"a b\\""          ¦ 0
                    script "test \\x41\\102 = AB"                  ¦ 0
                    script "test ${_HASH} = '#'"                   ¦ 0
                    script true\\nweight 0 reverse                 ¦ 1
                    """)
    void convertedCheckRunsAsWritten(String lines, int exitCode) throws Exception {
        String text = "vrrp_script c {\n" + lines.replace("\\n", "\n") + "\n}\n";

        GroupConfiguration group = convert(text + instance("A", 1, "track_script { c }"));

        Probe probe = group.instances().get(0).services().get(0).probe();
        assertEquals(exitCode, exitCode(((Probe.Command) probe).command()));
    }

    @Test
    void trackersKeepTheirUserAndFailOverOnlyIfTheirWeightDid() throws IOException {
        String text =
                """
                global_defs { script_user nagios }
                vrrp_script port { script "</dev/tcp/127.0.0.1/80"
                  weight -5 }
                vrrp_script app { script /bin/check }
                vrrp_script spare { script /bin/spare }
                vrrp_track_process haproxy { delay 3 }
                """
                        + instance(
                                "A",
                                1,
                                """
                                @alpha priority 110
                                track_script { port
                                  app weight -20 }
                                track_process { haproxy }
                                track_interface { eth1.5 }
                                track_file { f }
                                """);

        var services = convert(text).instances().get(0).services();

        assertEquals(
                List.of(
                        new Probe.Tcp("127.0.0.1", 80),
                        command("/sbin/runuser -u nagios -- /bin/check"),
                        command("pgrep -x haproxy"),
                        command("grep -qx 1 /sys/class/net/eth1.5/carrier")),
                services.stream().map(s -> s.probe()).toList());
        assertEquals(
                List.of(false, true, true, true),
                services.stream().map(s -> s.critical()).toList());
        assertListed(Reason.UNTRACKED, "  vrrp_script spare");
        assertListed(Reason.TRACKER, "  track_file");
    }

    @Test
    void includesParametersAndLoopsAreExpanded() throws IOException {
        write("conf.d/b.conf", "include ../more/{x,y}.inc\n");
        write("conf.d/a.conf", "$N=1\n$VI\n");
        write("conf.d/.hidden.conf", "}");
        write("more/y.inc", "~SEQ(N, 2, 2, 4) $VI\n~LST({N, U}, {7, a}, {9, b}) $VI\n");
        String text =
                """
                $NET=10.77.${THIRD}
                $THIRD=0
                $VI= \\
                vrrp_instance V${N} { \\
                  $HOST=10${N} \\
                  @gamma priority 1 \\
                  virtual_ipaddress { \\
                    ${NET}.${HOST}/24 \\
                  } \\
                }
                include conf.d/*.conf
                include missing.conf
                """;

        GroupConfiguration group = convert(text);

        assertEquals(
                List.of("V1 101", "V2 102", "V4 104", "V7 107", "V9 109"),
                group.instances().stream()
                        .map(i -> i.name().value() + " " + i.addresses().get(0).substring(8, 11))
                        .toList());
        assertListed(Reason.NO_INCLUDE, ":12  missing.conf");
        assertListed(Reason.CONDITION, "a.conf:2  @gamma", "y.inc:1  @gamma", "y.inc:2  @gamma");
    }

    @Test
    void addressesGetTheirSubnetsPrefixOrAreListed() throws IOException {
        String text =
                """
                vrrp_instance A {
                  virtual_ipaddress {
                    10.77.0.100
                    10.77.1.100/32
                    10.77.0.100/24
                    192.0.2.1/24
                    10.77.0.300
                  }
                  virtual_ipaddress_excluded { fd00:77::100 }
                }
                """;

        GroupConfiguration group = convert(text, "--subnet", "10.77.0.0/22,fd00:77::/48");

        assertEquals(
                List.of("10.77.0.100/22", "10.77.1.100/22", "fd00:77::100/48"),
                group.instances().get(0).addresses());
        assertListed(Reason.DUPLICATE, ":5  10.77.0.100/24");
        assertListed(Reason.OUTSIDE, ":6  192.0.2.1/24");
        assertListed(Reason.ADDRESS, ":7  10.77.0.300");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    vrrp_instance A {|auth_pass "s3cret     ¦ :2: a quotation mark is not closed
                    vrrp_instance A {|state MASTER          ¦ :1: this block is not closed
                    a {|}|}                                 ¦ :3: unexpected }
                    vrrp_instance {|}                       ¦ :1: the value of vrrp_instance is
                    vrrp_instance A {}|vrrp_instance A {}   ¦ :2: A is already defined
                    include keepalived.conf                 ¦ :1: includes or parameters are nested
                    $A=x $A|$A                              ¦ :2: includes or parameters are nested
                    $A=$A $A $A|$A                          ¦ :2: the configuration is too large
                    ~SEQ(A,60000) ~SEQ(B,60000) @alpha      ¦ :1: the configuration is too large
                    ~SEQ(A,x) a                             ¦ :1: the value of ~SEQ is
                    includea none.conf                      ¦ :1: no file matches none.conf
                    virtual_server 10.0.0.1 80 {|lb_algo rr|} ¦ :1  virtual_server 10.0.0.1
                    |                                       ¦ has no vrrp_instance
                    """)
    void unusableFileIsRefusedWithItsLine(String lines, String message) throws IOException {
        assertEquals(ExitCode.FAILED, run(write("keepalived.conf", lines.replace('|', '\n'))));

        assertTrue(terminal.err().contains(message), terminal.err());
        assertFalse(terminal.err().contains("s3cret"));
        assertEquals("", terminal.out());
    }

    @Test
    void wrongOptionsAndPathsAreRefused() throws IOException {
        Path file = write("keepalived.conf", WEB);

        assertEquals(ExitCode.USAGE, run(file, "--nodes", "alpha"));
        assertEquals(ExitCode.USAGE, run(file, "--config-id", "one"));
        assertEquals(ExitCode.USAGE, run(file, "--subnet", "10.77.0.0"));
        assertEquals(ExitCode.FAILED, run(file, "--group", "a b"));
        assertEquals(ExitCode.FAILED, run(directory));
        assertEquals(ExitCode.FAILED, run(directory.resolve("none")));
        assertTrue(terminal.err().contains("Cannot read " + directory), terminal.err());
    }

    @Test
    void syncGroupOnTwoNetworksBecomesOneInstance() throws IOException {
        String text =
                """
                vrrp_sync_group G {
                  group {
                    A
                    B
                  }
                }
                vrrp_instance A {
                  interface eth0
                  virtual_ipaddress { 10.77.0.100/24 }
                }
                vrrp_instance B {
                  interface eth1
                  virtual_ipaddress { 192.0.2.100/24 }
                }
                """;

        assertEquals(
                List.of("10.77.0.100/24 dev eth0", "192.0.2.100/24 dev eth1"),
                convert(text).instances().get(0).addresses());
        assertListed(Reason.SUBNETS, "192.0.2.100/24");
    }

    @Test
    void everyReasonHasItsTexts() {
        CommandTexts texts = CommandTexts.of(Locale.ROOT);
        for (Reason reason : Reason.values()) {
            assertTrue(texts.find(reason.textKey()).isPresent(), reason.textKey());
            assertTrue(texts.find(reason.headingKey()).isPresent(), reason.headingKey());
        }
    }

    private static String instance(String name, int number, String lines) {
        return "vrrp_instance %s {\n%s\nvirtual_ipaddress {\n10.77.0.10%d/24\n}\n}\n"
                .formatted(name, lines, number);
    }

    private static Probe command(String line) {
        return new Probe.Command(List.of(line.split(" ")));
    }

    private GroupConfiguration convert(String text, String... options) throws IOException {
        assertEquals(ExitCode.DONE, run(write("keepalived.conf", text), options), terminal.err());
        return valid(terminal.out());
    }

    /** Validates a group file as {@code apply} does on a cluster in 10.77.0.0/24. */
    private static GroupConfiguration valid(String yaml) {
        Map<String, String> node =
                Map.of(
                        "node.name", "alpha",
                        "node.address", "10.77.0.1",
                        "node.role", "primary",
                        "cluster.name", "campus",
                        "cluster.secret-file", "/etc/understudy/secret",
                        "cluster.members", "alpha@10.77.0.1,beta@10.77.0.2,witness@10.77.0.3");
        ValidationContext cluster = ValidationContext.of(NodeFile.read(node).orThrow(), List.of());
        return YamlDocument.groups(yaml, cluster).orThrow().get(0);
    }

    private int run(Path file, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("config", "import", "keepalived", file.toString()));
        arguments.addAll(List.of(options));
        return terminal.run(arguments.toArray(String[]::new));
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Asserts that the report has exactly the entries with these endings under a reason. */
    private void assertListed(Reason reason, String... endings) {
        String start = "  " + CommandTexts.of(Locale.ROOT).text(reason.textKey()).substring(0, 25);
        List<String> entries =
                terminal.errors().stream()
                        .dropWhile(line -> !line.startsWith(start))
                        .dropWhile(line -> !line.startsWith("    "))
                        .takeWhile(line -> line.startsWith("    "))
                        .toList();
        assertEquals(endings.length, entries.size(), terminal.err());
        for (int i = 0; i < endings.length; i++) {
            assertTrue(entries.get(i).endsWith(endings[i]), terminal.err());
        }
    }

    private static int exitCode(List<String> command) throws Exception {
        Process process = new ProcessBuilder(command).start();
        assertTrue(process.waitFor(1, TimeUnit.MINUTES));
        return process.exitValue();
    }
}
