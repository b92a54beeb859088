package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.presence.bench.ChatSite;
import io.understudy.presence.bench.SmackUser;
import io.understudy.systemtests.chat.ScriptedClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One chat domain on two pairs, set up with the manual's commands. On one host the further group
 * has no virtual address, so its home is reached at its active node.
 */
@Tag("system")
@Order(15)
@Tag("full")
@Tag("slow")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PresenceGroupsIT {

    private static final int PORT = 5222;
    private static final String FIRST_HOME = "chat";
    private static final String FURTHER_HOME = "chat-c";

    private static final String FIRST_GROUP =
            """
            group: campus
            nodes: [alpha, beta]
            instances: [{ name: chat, databases: [{ name: chat, engine: postgresql, port: 24032 }] }]
            """;
    private static final String FURTHER_GROUP =
            """
            group: branch
            nodes: [gamma, delta]
            instances: [{ name: chat-c }]
            """;

    /** Four nodes keep a small host busy, which must not look like a failure. */
    private static final String TIMERS =
            "timers: { lease: 8s, service-delay: 90s, start-limit: 4m }\n";

    /** Longer than an automatic failover takes. */
    private static final Duration NO_FAILOVER = Duration.ofSeconds(15);

    @TempDir private Path directory;
    private Shape shape;
    private ChatSite site;

    @Test
    void eachGroupFailsOverByItselfWhileItsUsersChatWithThoseOfTheOther() throws Exception {
        assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
        site = new ChatSite(directory);
        ScriptedClient.install();
        Map<String, String> roles = new LinkedHashMap<>();
        List.of("alpha", "gamma").forEach(node -> roles.put(node, "primary"));
        List.of("beta", "delta").forEach(node -> roles.put(node, "secondary"));
        try (Shape started = new Shape(roles, List.of("alpha", "beta", "delta"))) {
            shape = started;
            try {
                enable();
                failOver();
                disable();
            } catch (Exception | AssertionError e) {
                shape.keepLogs("presenceGroups");
                throw e;
            }
        }
    }

    private void enable() throws Exception {
        shape.start("alpha", "beta", "gamma", "delta");
        until("all nodes are heard", () -> heardBy("beta") == 4);
        shape.apply("beta", FIRST_GROUP + TIMERS);
        command("beta", "service enable presence --yes --set presence.domain=" + ChatSite.DOMAIN);
        assertRefused(
                "already runs presence",
                "service enable presence --group branch --nodes gamma,beta --yes");
        // The new group has the default timers, so its start is awaited only after the next step.
        run("beta", "service enable presence --group branch --nodes gamma,delta --yes --wait 1s");
        // The file omits the enabled services, which are kept.
        shape.apply("beta", FURTHER_GROUP + TIMERS);
        assertTrue(
                command("delta", "service enable presence --group branch --yes --json")
                        .matches("(?s).*\"changed\" ?: ?false.*"));
        Files.writeString(site.authority(), command("delta", "service ca presence"));
        assertEquals(FIRST_HOME, addUser("ann"));
        assertEquals(FURTHER_HOME, addUser("cy"));
        assertRefused("Run the command on gamma", "chat drain gamma");
        String upgrade = command("delta", "chat upgrade");
        assertTrue(upgrade.contains("To upgrade group campus, run this command on alpha"), upgrade);
    }

    private void failOver() throws Exception {
        String firstHome = shape.address("alpha").replaceFirst("\\d+$", "100");
        try (SmackUser ann = new SmackUser(site, "ann", firstHome, PORT);
                ScriptedClient cy =
                        new ScriptedClient(
                                site, "member.mjs", shape.address("gamma"), PORT, "cy", "dual")) {
            exchange(ann, cy, "one");
            until("cy has an inactive session", () -> !cy.after("inactive").isEmpty());
            long epoch = shape.instance("beta", FIRST_HOME).orElseThrow().epoch();

            shape.kill("gamma");
            shape.awaitServing("delta", FURTHER_HOME);
            exchange(ann, cy, "two");
            assertEquals(epoch, shape.instance("beta", FIRST_HOME).orElseThrow().epoch());

            shape.awaitWhole("alpha", FIRST_HOME);
            shape.kill("alpha");
            shape.awaitServing("beta", FIRST_HOME);
            exchange(ann, cy, "three");
            assertEquals(
                    List.of(shape.address("gamma"), shape.address("delta")), cy.after("online"));

            shape.start("alpha", "gamma");
            shape.awaitWhole("beta", FIRST_HOME);
            command("beta", "service enable presence --group branch --yes");
            until("cy has an inactive session again", () -> cy.after("inactive").size() == 2);
            withoutHighAvailability();
            exchange(ann, cy, "four");
            assertEquals(List.of("one", "two", "three", "four"), ann.received);
            assertEquals(ann.received, cy.after("got"));
        }
    }

    private void withoutHighAvailability() throws Exception {
        assertRefused("campus, branch", "chat ha off");
        command("beta", "chat ha off branch");
        assertTrue(command("gamma", "status").contains("understudy chat ha on branch"));
        PartServices.await(
                shape.node("beta"),
                "presence",
                Shape.SETTLE,
                state -> state.findValuesAsText("inactive").stream().allMatch("0"::equals));
        assertTrue(command("gamma", "chat").contains("Group branch: high availability is off"));

        shape.kill("delta");
        Await.pass(NO_FAILOVER);
        assertFalse("gamma".equals(shape.instance("gamma", FURTHER_HOME).orElseThrow().holder()));

        command("beta", "chat ha on branch");
        shape.awaitServing("gamma", FURTHER_HOME);
        assertFalse(command("gamma", "status").contains("High availability is off"));
    }

    private void disable() throws Exception {
        assertRefused("has the database", "service disable presence --group campus --yes");
        command("beta", "service disable presence --group branch --yes");
        PartServices.await(
                shape.node("beta"),
                "presence/users",
                Shape.SETTLE,
                page -> page.findValuesAsText("home").equals(List.of(FIRST_HOME, FIRST_HOME)));

        shape.start("delta");
        until("all nodes are heard", () -> heardBy("beta") == 4);
        command("beta", "service enable presence --group branch --yes");
        until(
                "cy is at home again",
                () -> command("gamma", "chat users list cy").contains(FURTHER_HOME));

        command("beta", "service disable presence --yes");
        assertEquals(
                List.of(),
                Host.processesOf(shape.directory()).values().stream()
                        .filter(line -> line.contains("beam.smp"))
                        .toList());
    }

    private long heardBy(String node) {
        return shape.node(node).view().stream()
                .flatMap(view -> view.members().stream())
                .filter(member -> List.of("SELF", "HEARD").contains(member.contact()))
                .count();
    }

    /** Adds a user through a node of the further group, and returns the home. */
    private String addUser(String name) throws IOException {
        NodeApi.Answer answer =
                shape.node("delta")
                        .part(
                                "POST",
                                "presence/users/" + name,
                                "{\"password\":\"" + ChatSite.PASSWORD + "\"}");
        assertEquals(200, answer.status(), answer::body);
        return answer.body().replaceFirst(".*\"home\":\"([^\"]*).*", "$1");
    }

    private static void exchange(SmackUser ann, ScriptedClient cy, String text) throws Exception {
        cy.say("ann " + text);
        until("ann sends " + text, () -> ann.send("cy", text));
        until(
                "both have " + text,
                () -> ann.received.contains(text) && cy.after("got").contains(text));
    }

    private static void until(String what, Callable<Boolean> done) {
        Awaitility.await(what)
                .atMost(Shape.SETTLE.multipliedBy(2))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(done);
    }

    private String command(String node, String line) throws IOException {
        Command done = run(node, line);
        assertEquals(0, done.status(), done::output);
        return done.output();
    }

    private void assertRefused(String cause, String line) throws IOException {
        Command done = run("beta", line);
        assertTrue(done.status() != 0 && done.output().contains(cause), done::output);
    }

    private Command run(String node, String line) throws IOException {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        Path token = shape.directory().resolve(node).resolve("token");
        words.addAll(
                List.of("--url", shape.url(node), "--token-file", token.toString(), "--lang=en"));
        return Command.run(shape.distribution(), Duration.ofMinutes(6), words);
    }
}
