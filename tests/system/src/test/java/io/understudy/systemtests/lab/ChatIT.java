package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.NodeApi;
import io.understudy.systemtests.PartServices;
import io.understudy.systemtests.chat.Conversation;
import io.understudy.systemtests.chat.ScriptedClient;
import io.understudy.systemtests.chat.WebChat;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users on a host of their own, at addresses that the kernels move. */
@Tag("system")
@Tag("slow")
@Order(21)
@ExtendWith(LabExtension.OnPayara.class)
class ChatIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final String SECOND = "10.77.0.101";
    private static final int PORT = 5222;

    /** The link has one of these ports, depending on {@code cluster.port}. */
    private static final String CUT_LINK =
            "add table inet cut; add chain inet cut in { type filter hook input priority 0; };"
                    + " add rule inet cut in tcp dport { 22001, 22004 } drop;"
                    + " add rule inet cut in tcp sport { 22001, 22004 } drop";

    /** Each test needs a cluster without users. */
    @AfterEach
    void close(LabExtension.Shared shared) {
        shared.close();
    }

    @Test
    void aMessageComesOnceThoughItsRecipientsHostLosesItsPower(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    chatThroughALossOfPower(lab);
                    return null;
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ChatSite.NEWER_EJABBERD})
    void allDevicesEndWithTheSameHistoryThroughEveryFault(String settings, Lab lab)
            throws Exception {
        ScriptedClient.install();
        lab.asClient(
                () -> {
                    converse(lab, enable(lab, settings, List.of("ann", "bob")));
                    return null;
                });
    }

    @Test
    void newUsersFindEachOtherInBrowsersAndChatThroughAPowerLoss(Lab lab, @TempDir Path profiles)
            throws IOException {
        assumeTrue(Browser.program().isPresent(), "this host has no Chromium");
        lab.asClient(
                () -> {
                    enable(
                            lab,
                            "presence.default-contact-group=Everyone\n",
                            List.of("ann", "bob", "cy"));
                    try (WebChat ann =
                                    new WebChat(
                                            profiles.resolve("a"),
                                            URI.create("https://" + Lab.VIRTUAL_4 + ":5443/"));
                            WebChat bob =
                                    new WebChat(
                                            profiles.resolve("b"),
                                            URI.create("https://" + SECOND + ":5443/"))) {
                        chatInBrowsers(lab, ann, bob);
                    }
                    return null;
                });
    }

    private static void chatInBrowsers(Lab lab, WebChat ann, WebChat bob) throws IOException {
        ann.logIn("ann");
        bob.logIn("bob");
        ann.open("bob");
        bob.open("ann");
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            sent.addAll(List.of("你好 " + i, "hello " + i));
            ann.send("你好 " + i);
            bob.send("hello " + i);
            if (i == 3) {
                lab.cutPower(Layout.ALPHA);
            }
            Await.pass(Duration.ofSeconds(1));
        }
        for (WebChat user : List.of(ann, bob)) {
            Await.until(
                    "all messages are shown",
                    LIMIT,
                    () -> user.texts().toString(),
                    () -> user.texts().containsAll(sent));
        }
        for (WebChat user : List.of(ann, bob)) {
            assertEquals(sent.size(), user.texts().size(), () -> user.texts().toString());
        }
        ann.savePictures();
        ann.logOut();
        assertEquals(
                200,
                lab.cluster()
                        .node(Layout.BETA)
                        .part("PUT", "presence/users/ann", "{\"disabled\":true}")
                        .status());
        ann.logIn("ann");
        ann.awaitRefusal("is disabled");
        ann.logIn("cy");
        ann.open("bob");
        ann.send("from cy");
        Await.until(
                "cy's message is shown",
                LIMIT,
                () -> ann.texts().toString(),
                () -> ann.texts().contains("from cy"));
        assertEquals(List.of("from cy"), ann.texts());
    }

    private static void converse(Lab lab, ChatSite site) throws Exception {
        Cluster cluster = lab.cluster();
        try (Conversation chat = new Conversation(site, Lab.VIRTUAL_4, SECOND)) {
            chat.through(
                    "kill -9",
                    () -> {
                        Host.signal("KILL", cluster.server(Layout.ALPHA));
                        cluster.awaitServing(Layout.BETA, LIMIT);
                        cluster.awaitWhole(Layout.BETA);
                    });
            chat.through("a failback", cluster::bringHome);
            awaitNoClientAtOwnAddress(lab);
            String download = upload(lab, site);
            chat.through(
                    "a power loss",
                    () -> {
                        lab.cutPower(Layout.ALPHA);
                        cluster.awaitServing(Layout.BETA, LIMIT);
                    });
            assertEquals("uploaded", curl(site, download));
            chat.through(
                    "the return and a failback",
                    () -> {
                        lab.restorePower(Layout.ALPHA);
                        cluster.bringHome();
                    });
            chat.through(
                    "a cut link",
                    () -> {
                        nft(lab, CUT_LINK);
                        awaitLink(cluster, "false");
                    });
            chat.through(
                    "the repair",
                    () -> {
                        nft(lab, "delete table inet cut");
                        awaitLink(cluster, "true");
                    });
            // Beta's users have no database meanwhile, so their messages wait.
            int messages =
                    chat.through(
                            "a partition between the nodes",
                            () -> {
                                lab.separateNodes();
                                awaitLink(cluster, "false");
                                lab.pass();
                            });
            System.out.println("presence: four devices have the same " + messages + " messages");
        }
    }

    private static void nft(Lab lab, String rules) {
        assertEquals(
                "",
                run(lab.place(Layout.BETA).command(List.of("nft", rules)).toArray(String[]::new)));
    }

    private static void awaitLink(Cluster cluster, String linked) {
        PartServices.await(
                cluster.node(Layout.ALPHA),
                "presence",
                LIMIT,
                state -> state.findValuesAsText("linked").contains(linked));
    }

    /** Reads the client host's TCP connections from its kernel. */
    private static void awaitNoClientAtOwnAddress(Lab lab) {
        String own = lab.cluster().layout().address(Layout.ALPHA) + ":" + PORT;
        Await.until(
                "no client is left at " + own,
                LIMIT,
                () -> "",
                () -> run("ss", "-Htn", "state", "established", "dst", own).isBlank());
    }

    /** Uploads a file, and returns its URL. */
    private static String upload(Lab lab, ChatSite site) throws Exception {
        try (BareStream ann = session(site, "ann", Lab.VIRTUAL_4)) {
            ann.bind("upload");
            String slot =
                    ann.ask(
                            "<iq type='get' id='u' to='upload."
                                    + ChatSite.DOMAIN
                                    + "'><request xmlns='urn:xmpp:http:upload:0' filename='a.txt' size='8'/></iq>",
                            "<slot .*</slot>");
            assertEquals(
                    "",
                    curl(
                            site,
                            "-X",
                            "PUT",
                            "-d",
                            "uploaded",
                            slot.replaceAll(".*<put url='([^']*)'.*", "$1")));
            Path replica =
                    lab.cluster().layout().data(Layout.BETA).resolve("presence-uploads/files");
            Await.until(
                    "the standby's replicated directory has the file",
                    LIMIT,
                    () -> "",
                    () -> run("ls", replica.toString()).matches("\\p{XDigit}{64}\n"));
            return slot.replaceAll(".*<get url='([^']*)'.*", "$1");
        }
    }

    private static String curl(ChatSite site, String... arguments) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "curl",
                                "-sS",
                                "--noproxy",
                                "*",
                                "-m",
                                "30",
                                "--cacert",
                                site.authority().toString(),
                                "--resolve",
                                ChatSite.DOMAIN + ":5443:" + Lab.VIRTUAL_4));
        command.addAll(List.of(arguments));
        return run(command.toArray(String[]::new));
    }

    private static String run(String... command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void chatThroughALossOfPower(Lab lab) throws Exception {
        Cluster cluster = lab.cluster();
        ChatSite site = enable(lab, "", List.of("reader", "writer"));
        try (BareStream writer = session(site, "writer", SECOND);
                BareStream reader = session(site, "reader", Lab.VIRTUAL_4)) {
            writer.open();
            String stream = reader.open();
            reader.say("<presence/>");
            writer.message("reader", "1", "before");
            assertEquals("before", reader.nextText());
            long began = System.nanoTime();
            lab.cutPower(Layout.ALPHA);
            writer.message("reader", "2", "during");
            cluster.awaitServing(Layout.BETA, LIMIT);
            try (BareStream again = session(site, "reader", Lab.VIRTUAL_4)) {
                again.ask(
                        "<resume xmlns='urn:xmpp:sm:3' previd='"
                                + stream
                                + "' h='"
                                + reader.handled()
                                + "'/>",
                        "<failed");
                again.open();
                again.say("<presence/>");
                assertEquals("during", again.nextText());
                System.out.println(
                        "presence: read again "
                                + Duration.ofNanos(System.nanoTime() - began).toMillis()
                                + " ms after the loss of power");
            }
        }
    }

    /** Returns when each node serves its home. Users get the homes in turn. */
    private static ChatSite enable(Lab lab, String settings, List<String> names) throws Exception {
        Cluster cluster = lab.cluster();
        cluster.bringHome();
        ChatSite site = new ChatSite(cluster.layout().directory().resolve("site"));
        String users = "      - { name: users, kind: users, delay: 30s }\n";
        cluster.apply(
                PartServices.with(
                                        lab.group("delay: 5s, restarts: 3"),
                                        "presence",
                                        site.settings(settings))
                                .replace("active-standby", "balanced")
                                .replace("timers: fast", "timers: { start-limit: 2m }")
                                .replace(
                                        "    databases:\n",
                                        users
                                                + "    files: [{ path: presence-uploads }]\n    databases:\n")
                        + "  - name: second\n    addresses: [\""
                        + SECOND
                        + "/24\"]\n    services:\n"
                        + users);
        NodeApi beta = cluster.node(Layout.BETA);
        PartServices.await(
                beta,
                "presence",
                LIMIT,
                state ->
                        state.findValuesAsText("linked").equals(List.of("true", "true"))
                                && state.findValues("serves").stream()
                                        .allMatch(homes -> homes.size() == 1));
        for (String name : names) {
            assertEquals(
                    200,
                    beta.part(
                                    "POST",
                                    "presence/users/" + name,
                                    "{\"password\":\"" + ChatSite.PASSWORD + "\"}")
                            .status());
        }
        return site;
    }

    private static BareStream session(ChatSite site, String name, String address) throws Exception {
        BareStream stream = new BareStream(site, address, PORT);
        assertTrue(stream.authenticate(name, ChatSite.PASSWORD));
        return stream;
    }
}
