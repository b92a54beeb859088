package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchEntry;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.OperationType;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.util.ssl.PEMFileKeyManager;
import com.unboundid.util.ssl.SSLUtil;
import io.understudy.aaa.directory.DirectoryServers;
import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.tacacs.TacacsClient;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users of a directory on loopback log in by RADIUS and TACACS+. */
@Tag("servers")
@Tag("full")
class DirectoryLoginsTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Logger LOG = Logger.getLogger(DirectoryServers.class.getName());
    private static final List<String> BINDS = new CopyOnWriteArrayList<>();
    private static final List<String> FILTERS = new CopyOnWriteArrayList<>();
    private static final String READER = "cn=reader";
    private static final String READERS_PASSWORD = "only-for-reading";

    /** Active Directory's numbers for the binds of these users. */
    private static final Map<String, String> WINDOWS_ERRORS =
            Map.of("cn=tried,dc=example", "775", "cn=stale,dc=example", "532");

    private static final String POLICY =
            """
            nas:
              - { id: 1, nasname: 127.0.0.1, shortname: switch-1, secret: shared-by-both }
            radcheck:
              - { id: 1, username: alice, attribute: Cleartext-Password, op: ":=", value: local }
              - { id: 2, username: barred, attribute: Auth-Type, op: ":=", value: Reject }
            radgroupcheck:
              - { id: 1, groupname: wired, attribute: NAS-Port-Type, op: "==", value: Ethernet }
              - { id: 2, groupname: past, attribute: Expiration, op: ":=", value: "1 Jan 2020" }
              - { id: 3, groupname: staff, attribute: Auth-Type, op: ":=", value: Accept }
            radgroupreply:
              - { id: 1, groupname: staff, attribute: Filter-Id, op: "=", value: of-staff }
              - { id: 2, groupname: admins, attribute: Filter-Id, op: "=", value: of-admins }
              - { id: 3, groupname: admins, attribute: Cisco-AVPair, op: "+=", value: "shell:priv-lvl=15" }
              - { id: 4, groupname: admins, attribute: Shell-Command, op: "+=", value: "allow show *" }
            """;

    @TempDir private static Path certificates;
    private static InMemoryDirectoryServer site;
    private static volatile boolean activeDirectory;

    @TempDir private Path directory;
    private final RadiusRequests requests = new RadiusRequests(new Random(1), RadiusHere.SECRET);
    private final List<String> told = new CopyOnWriteArrayList<>();
    private RadiusHere radius;
    private TacacsClient tacacs;

    @BeforeAll
    static void startDirectory() throws Exception {
        TestAuthority authority = new TestAuthority(certificates, "authority");
        authority.sign("server", "localhost");
        authority.sign("misnamed", "other.example");
        authority.signWith("pc1", "/", "subjectAltName=critical,DNS:pc1.example.com");
        authority.signWith("pc1-elsewhere", "pc1", "subjectAltName=DNS:pc1.example.org");
        new TestAuthority(certificates, "stranger");
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=example");
        config.setSchema(null);
        config.addAdditionalBindCredentials(READER, READERS_PASSWORD);
        config.setAuthenticationRequiredOperationTypes(OperationType.SEARCH);
        config.setListenerConfigs(
                ldaps("ldaps", "server"),
                ldaps("misnamed", "misnamed"),
                InMemoryListenerConfig.createLDAPConfig(
                        "starttls", LOOPBACK, 0, tls("server").getSocketFactory()),
                InMemoryListenerConfig.createLDAPConfig("open", LOOPBACK, 0, null));
        config.addInMemoryOperationInterceptor(
                new InMemoryOperationInterceptor() {
                    @Override
                    public void processSearchRequest(InMemoryInterceptedSearchRequest search) {
                        FILTERS.add(search.getRequest().getFilter().toString());
                    }

                    @Override
                    public void processSearchEntry(InMemoryInterceptedSearchEntry found) {
                        if (activeDirectory && found.getSearchEntry().getDN().isEmpty()) {
                            Entry root = found.getSearchEntry().duplicate();
                            root.addAttribute("supportedCapabilities", "1.2.840.113556.1.4.800");
                            found.setSearchEntry(root);
                        }
                    }

                    @Override
                    public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind)
                            throws LDAPException {
                        String name = bind.getRequest().getBindDN();
                        BINDS.add(name);
                        if (WINDOWS_ERRORS.containsKey(name)) {
                            throw new LDAPException(
                                    ResultCode.INVALID_CREDENTIALS,
                                    "AcceptSecurityContext error, data "
                                            + WINDOWS_ERRORS.get(name)
                                            + ", v4563");
                        }
                    }
                });
        site = new InMemoryDirectoryServer(config);
        site.add("dn: dc=example", "objectClass: domain");
        user("ann", "accountExpires: 9223372036854775807");
        user("off", "userAccountControl: 514");
        user("ended", "accountExpires: 132000000000000000");
        user("locked", "msDS-User-Account-Control-Computed: 16");
        for (String name : "eve alice barred tried stale lone cable old typo".split(" ")) {
            user(name, "accountExpires: 0");
        }
        user("202600010001", "accountExpires: 0");
        user("pc1$", "servicePrincipalName: HOST/PC1.example.com");
        user("alee", "userPrincipalName: Ann.Lee@example.com");
        site.modify(
                "dn: cn=barred,dc=example",
                "changetype: modify",
                "add: userPrincipalName",
                "userPrincipalName: b.arred@example.com");
        site.add(
                "dn: cn=posix,dc=example",
                "objectClass: account",
                "uid: posix",
                "userPassword: right");
        group(
                "staff",
                "202600010001",
                "alee",
                "pc1$",
                "ann",
                "eve",
                "off",
                "ended",
                "locked",
                "alice",
                "barred",
                "tried",
                "stale");
        site.modify(
                "dn: cn=staff,dc=example",
                "changetype: modify",
                "add: memberUid",
                "memberUid: posix");
        group("night", "eve", "admins");
        group("admins", "night");
        group("wired", "cable");
        group("past", "old");
        group("misspelt", "typo");
        site.startListening();
    }

    private static SSLContext tls(String name) throws Exception {
        PEMFileKeyManager keys =
                new PEMFileKeyManager(
                        certificates.resolve(name + ".pem").toFile(),
                        certificates.resolve(name + ".key").toFile());
        return new SSLUtil(keys, null).createSSLContext();
    }

    private static InMemoryListenerConfig ldaps(String name, String certificate) throws Exception {
        return InMemoryListenerConfig.createLDAPSConfig(
                name, LOOPBACK, 0, tls(certificate).getServerSocketFactory(), null);
    }

    private static void user(String name, String more) throws Exception {
        site.add(
                "dn: cn=" + name + ",dc=example",
                "objectClass: user",
                "sAMAccountName: " + name,
                "userPassword: right",
                more);
    }

    private static void group(String name, String... members) throws Exception {
        List<String> lines = new ArrayList<>(List.of("dn: cn=" + name + ",dc=example"));
        lines.add("objectClass: group");
        for (String member : members) {
            lines.add("member: cn=" + member + ",dc=example");
        }
        site.add(lines.toArray(String[]::new));
    }

    @AfterAll
    static void stopDirectory() {
        site.shutDown(true);
    }

    @BeforeEach
    void listen() {
        BINDS.clear();
        FILTERS.clear();
        activeDirectory = false;
        LOG.setFilter(line -> told.add(String.valueOf(line.getParameters()[0])));
    }

    @AfterEach
    void stop() throws IOException {
        LOG.setFilter(null);
        if (radius != null) {
            radius.close();
        }
    }

    private static String at(String listener) {
        String scheme = List.of("starttls", "open").contains(listener) ? "ldap" : "ldaps";
        return scheme + "://localhost:" + site.getListenPort(listener);
    }

    /** Starts the server; a line of {@code more} overrides one of the usual settings. */
    private void start(String servers, String more) throws IOException {
        int port = FreePorts.next();
        Files.writeString(directory.resolve("reader"), READERS_PASSWORD + "\n");
        String settings =
                """
                tacacs.port=%d
                directory.servers=%s
                directory.authority-file=%s/authority.pem
                directory.reader=cn=reader
                directory.password-file=reader
                directory.base=dc=example
                directory.groups=CN=Admins, DC=example -> admins; cn=staff,dc=example -> staff; \\
                  cn=wired,dc=example -> wired; cn=past,dc=example -> past; \\
                  cn=misspelt,dc=example -> stuff
                %s
                """
                        .formatted(port, servers, certificates, more);
        radius = new RadiusHere(directory, POLICY, 5_000, settings);
        tacacs = new TacacsClient(port, RadiusHere.SECRET, new Random(2));
    }

    private byte[] pap(String user, String password) {
        byte[] authenticator = requests.authenticator();
        return requests.login(
                true,
                authenticator,
                RadiusRequests.text(Attribute.USER_NAME, user),
                requests.password(password, authenticator));
    }

    /** A busy host may take longer for a handshake than a server of the directory is given. */
    private Packet answerTo(byte[] request) throws Exception {
        Optional<Packet> answer = Optional.empty();
        for (int i = 0; i < 6 && answer.isEmpty(); i++) {
            answer = radius.ask(request);
        }
        return answer.orElseThrow(() -> new AssertionError("no answer: " + told));
    }

    private static String decided(Callable<String> question) throws Exception {
        String answer = question.call();
        for (int i = 0; i < 20 && answer.equals("error"); i++) {
            answer = question.call();
        }
        return answer;
    }

    /** Returns the code by which the console says the reason of the first login. */
    private String reason() throws Exception {
        Path log = radius.data().resolve("logins.log");
        for (int i = 0; i < 1_000 && !(Files.exists(log) && Files.size(log) > 0); i++) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        String line = Files.readAllLines(log).get(0);
        String why = line.substring(line.indexOf(": ") + 2, line.lastIndexOf(" ["));
        return LoginReasons.read(why, false).code();
    }

    @ParameterizedTest
    @CsvSource({
        "ldaps, ann, of-staff",
        "ldaps, posix, of-staff",
        "starttls, EXAMPLE\\Ann, of-staff",
        "ldaps, eve@example.com, of-admins"
    })
    void aUserGetsTheRulesOfTheFirstMappedGroupAlsoThroughNestedOnes(
            String listener, String user, String filter) throws Exception {
        start(at(listener), "");
        Packet answer = answerTo(pap(user, "right"));
        assertEquals(Packet.ACCESS_ACCEPT, answer.code());
        assertEquals(filter, answer.text(Dictionary.named("Filter-Id").orElseThrow().type()));
    }

    @ParameterizedTest
    @CsvSource({
        "ann, wrong, WRONG_PASSWORD, true",
        "ann, '', EMPTY_PASSWORD, false",
        "ann, 'ri\tght', OTHER_SECRET, false",
        "nobody, right, UNKNOWN_USER, false",
        "an*, right, UNKNOWN_USER, false",
        "'x)(sAMAccountName=ann', right, UNKNOWN_USER, false",
        "lone, right, NO_GROUP, false",
        "off, right, DISABLED, false",
        "ended, right, EXPIRED, false",
        "locked, right, LOCKED, false",
        "tried, right, LOCKED, true",
        "stale, right, OLD_PASSWORD, true",
        "cable, right, RULE, true",
        "old, right, ENDED, true",
        "typo, right, EMPTY_GROUP, true",
        "alice, right, WRONG_PASSWORD, false",
        "barred, right, BLOCKED, false",
        "b.arred@example.com, right, LOCAL_ACCOUNT, true",
        "ann.lee@other.example, right, UNKNOWN_USER, false",
        "BARRED, right, UNKNOWN_USER, false",
        "' barred', right, UNKNOWN_USER, false"
    })
    void aRefusalSaysWhyAndBindsOnlyIfThePasswordMatters(
            String user, String password, String reason, boolean binds) throws Exception {
        start(at("ldaps"), "");
        assertEquals(Packet.ACCESS_REJECT, answerTo(pap(user, password)).code());
        assertEquals(reason, reason());
        assertEquals(binds, BINDS.stream().anyMatch(name -> !name.equals(READER)), "" + BINDS);
    }

    @Test
    void chapIsRefusedAsAMethodThatNoDirectoryCanCheck() throws Exception {
        start(at("ldaps"), "");
        byte[] chap =
                requests.login(
                        true,
                        requests.authenticator(),
                        RadiusRequests.text(Attribute.USER_NAME, "ann"),
                        Attribute.of(Attribute.CHAP_PASSWORD, new byte[17]));
        assertEquals(Packet.ACCESS_REJECT, answerTo(chap).code());
        assertEquals("DIRECTORY_METHOD", reason());
    }

    @Test
    void anAdministratorHasTheLevelAndCommandsOfTheGroup() throws Exception {
        start(at("ldaps"), "");
        assertEquals("pass", decided(() -> tacacs.answerToLogin("eve", "right")));
        assertEquals("fail", decided(() -> tacacs.answerToLogin("eve", "wrong")));
        assertEquals("fail", decided(() -> tacacs.answerToLogin("eve", "")));
        assertEquals("fail", decided(() -> tacacs.answerToLogin("ann", "right")), "no level");
        assertEquals("pass", decided(() -> tacacs.answerToCommand("eve", "show clock")));
        assertEquals("fail", decided(() -> tacacs.answerToCommand("eve", "reload")));
    }

    @ParameterizedTest
    @CsvSource({"misnamed, authority", "ldaps, stranger", "starttls, stranger", "open, authority"})
    void aServerThatIsNotProvenIsToldNoPassword(String listener, String trusted) throws Exception {
        start(at(listener), "directory.authority-file=" + certificates.resolve(trusted + ".pem"));
        assertEquals("error", tacacs.answerToLogin("eve", "right"));
        assertEquals(List.of(), BINDS);
    }

    @Test
    void aReaderWhoIsNotLetInIsNobodysWrongPassword() throws Exception {
        start(at("ldaps"), "");
        Files.writeString(directory.resolve("reader"), "outdated-password");
        assertEquals("error", tacacs.answerToLogin("eve", "right"));
        assertEquals(1, told.size());
        assertFalse(told.get(0).contains("outdated-password"), told.get(0));
        Files.writeString(directory.resolve("reader"), READERS_PASSWORD);
        assertEquals("pass", decided(() -> tacacs.answerToLogin("eve", "right")));
    }

    @Test
    void theNextServerAnswersForOneThatHangs() throws Exception {
        try (ServerSocket mute = new ServerSocket(0, 50, LOOPBACK)) {
            start("ldaps://localhost:" + mute.getLocalPort() + ", " + at("ldaps"), "");
            assertEquals(Packet.ACCESS_ACCEPT, answerTo(pap("ann", "right")).code());
        }
    }

    @Test
    void aDirectoryThatHangsRefusesNobodyAndHoldsUpNoLocalUser() throws Exception {
        try (ServerSocket mute = new ServerSocket(0, 50, LOOPBACK)) {
            start("ldap://localhost:" + mute.getLocalPort(), "");
            assertEquals("error", tacacs.answerToCommand("eve", "show clock"));
            for (int i = 0; i < 240; i++) {
                radius.send(pap("user" + i, "right"));
            }
            assertEquals(Packet.ACCESS_ACCEPT, answerTo(pap("alice", "local")).code());
            assertEquals("error", tacacs.answerToLogin("eve", "right"));
            for (int i = 0; i < 4; i++) {
                assertFalse(
                        radius.answer().filter(a -> a.code() != Packet.ACCESS_ACCEPT).isPresent());
            }
            assertFalse(Files.readString(radius.data().resolve("logins.log")).contains("refused"));
            assertEquals(1, told.size(), "" + told);
        }
    }

    @Test
    void aTunnelBringsThePasswordWithPapOrGtcAndIsSilentWithoutTheDirectory() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/freeradius")), "there is no FreeRADIUS");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/eapol_test")), "there is no eapol_test");
        start(
                at("ldaps"),
                "radius.certificate-file=%1$s.pem\nradius.certificate-key-file=%1$s.key"
                        .formatted(certificates.resolve("server")));
        assertTrue(eapol("PEAP", "MSCHAPV2", 30).contains("(Access-Reject)"));
        assertEquals("DIRECTORY_METHOD", reason());
        assertEquals(Packet.ACCESS_ACCEPT, answerTo(pap("ann", "right")).code());
        String said = eapol("TTLS", "PAP", 30);
        assertTrue(said.strip().endsWith("SUCCESS"), said);
        for (String method : List.of("PEAP auth=GTC", "TTLS autheap=GTC")) {
            Supplicant.Result result =
                    new Supplicant(certificates)
                            .logIn(radius.loginPort(), Supplicant.password(method, "ann", "right"));
            assertTrue(result.accepted(), result.summary());
        }

        Files.delete(directory.resolve("reader"));
        said = eapol("TTLS", "PAP", 4);
        assertFalse(said.contains("(Access-Reject)") || said.contains("(Access-Accept)"), said);
    }

    @Test
    @Tag("full")
    void aMachineCertificateIsLookedUpByItsServicePrincipalName() throws Exception {
        LogTail child = new LogTail(directory.resolve("data/tunnels.log"));
        start(
                at("ldaps"),
                """
                radius.certificate-file=%1$s/server.pem
                radius.certificate-key-file=%1$s/server.key
                radius.user-authority-file=%1$s/authority.pem
                """
                        .formatted(certificates));
        child.awaitLine(LogTail.FREERADIUS_READY);
        assertEquals(Packet.ACCESS_ACCEPT, answerTo(pap("ann", "right")).code());
        Supplicant computer = new Supplicant(certificates);
        LogTail log = new LogTail(radius.data().resolve("logins.log"));

        Supplicant.Result result =
                computer.logIn(radius.loginPort(), Supplicant.certificate("pc1"));
        assertTrue(result.accepted(), result.summary());
        log.awaitLine("accepted \"host/pc1.example.com\" by EAP-TLS", "[directory");
        assertTrue(
                computer.logIn(radius.loginPort(), Supplicant.certificate("pc1-elsewhere"))
                        .rejected());
    }

    private String eapol(String method, String inside, int seconds) throws Exception {
        Files.writeString(
                directory.resolve("eapol.conf"),
                """
                network={
                key_mgmt=WPA-EAP
                eap=%s
                anonymous_identity="anonymous"
                identity="ann"
                password="right"
                phase2="auth=%s"
                }
                """
                        .formatted(method, inside));
        String command =
                "eapol_test -c eapol.conf -a 127.0.0.1 -p %d -s %s -t %d"
                        .formatted(radius.loginPort(), RadiusHere.SECRET, seconds);
        Path said = directory.resolve("said");
        Process process =
                new ProcessBuilder(command.split(" "))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        return Files.readString(said, StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource({
        "directory.servers, localhost",
        "directory.base, example.com",
        "directory.groups, cn=staff",
        "directory.groups, ''"
    })
    void aWrongSettingIsNamedAtTheStart(String key, String value) {
        IllegalArgumentException wrong =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> start(at("ldaps"), key + "=" + value));
        assertTrue(wrong.getMessage().contains(key), wrong.getMessage());
    }

    @Test
    void theExampleSettingsCanBeRead() throws IOException {
        RadiusSettings example =
                RadiusSettings.read(Path.of("../../config/radius.properties"), Map.of(), "host");
        assertEquals(2, example.directory().orElseThrow().groups().size());
    }

    @Test
    void activeDirectoryIsSearchedByIndexedAttributesAlsoForAPrincipalName() throws Exception {
        activeDirectory = true;
        start(at("ldaps"), "");
        for (String name : List.of("ann.lee@example.com", "alee@example.com", "EXAMPLE\\alee")) {
            assertEquals(Packet.ACCESS_ACCEPT, answerTo(pap(name, "right")).code(), name);
        }
        assertEquals(
                List.of(),
                FILTERS.stream().filter(f -> f.matches("(?i).*(uid|uniqueMember)=.*")).toList());
    }

    @ParameterizedTest
    @CsvSource({"AA-BB-CC-DD-EE-FF, true", "20-26-00-01-00-01, false"})
    void aStudentNumberIsLookedUpUnlessItIsTheClientsMacAddress(String station, boolean asked)
            throws Exception {
        start(at("ldaps"), "");
        byte[] authenticator = requests.authenticator();
        byte[] request =
                requests.login(
                        true,
                        authenticator,
                        RadiusRequests.text(Attribute.USER_NAME, "202600010001"),
                        RadiusRequests.text(Attribute.CALLING_STATION_ID, station),
                        requests.password("right", authenticator));
        assertEquals(asked, answerTo(request).code() == Packet.ACCESS_ACCEPT);
        assertEquals(asked, !FILTERS.isEmpty());
    }
}
