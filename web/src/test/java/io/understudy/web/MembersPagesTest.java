package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.core.view.HazelcastView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.task.JobHandle;
import io.understudy.text.Phrase;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.FakeHosts;
import io.understudy.web.node.Pair;
import io.understudy.web.text.Texts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages of members, certificates and the product, and the pairing wizard, in a browser. */
@Tag("servers")
@Tag("full")
class MembersPagesTest {

    private static OpenConsole console;
    private static RestServer server;
    private static Browser browser;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        console = OpenConsole.in(data);
        server = console.server();
        browser = console.browser();
    }

    @AfterAll
    static void close() {
        if (console != null) {
            console.close();
        }
    }

    @BeforeEach
    void wide() {
        server.node.reset();
        server.certificates.installed = null;
        browser.size(1440, 900);
    }

    private static void visit(String page) {
        browser.value("location.href = '" + page + "'");
        browser.until(
                "location.href.endsWith('" + page + "') && document.querySelector('.framed')");
    }

    private static void enter(String field, String text) {
        browser.until("document.getElementById('" + field + "')?.checkVisibility()");
        browser.value("document.getElementById('" + field + "').select()");
        browser.type(text);
    }

    private static void says(String text) {
        browser.until("document.body.innerText.includes(" + quoted(text) + ")");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "\\'") + "'";
    }

    private static ClusterView.Member member(String name, String role, String contact) {
        boolean here = !contact.equals("GONE");
        return new ClusterView.Member(
                name,
                role,
                "10.77.0." + (name.length() - 3),
                contact,
                240_000L,
                contact.equals("HEARD") ? 0.4 : null,
                null,
                here,
                here ? "0.1.0" : null,
                true,
                false,
                List.of(),
                null,
                null);
    }

    /** The other node and the witness have come, or not. */
    private static void members(String contact) {
        server.node.members =
                List.of(
                        member("alpha", "PRIMARY", "SELF"),
                        member("beta", "SECONDARY", contact),
                        member("witness", "WITNESS", contact));
    }

    private static ClusterView.Group group(String... nodes) {
        return new ClusterView.Group(
                "campus",
                "",
                "ACTIVE_STANDBY",
                "AUTOMATIC",
                "MANUAL",
                "STOP",
                List.of(nodes),
                List.of(),
                List.of(instance(nodes.length == 2)),
                Map.of("service-delay", "5s", "fallback-healthy", "1m"));
    }

    private static ClusterView.Instance instance(boolean promotable) {
        return new ClusterView.Instance(
                "nms",
                "alpha",
                "beta",
                "alpha",
                "alpha",
                "alpha",
                1,
                null,
                "ACTIVE",
                null,
                false,
                null,
                "ALONE",
                List.of(),
                "beta",
                promotable,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new ClusterView.Action("SWITCHOVER", promotable, "yes-switchover")),
                List.of(),
                List.of(),
                null,
                null,
                null,
                List.of(),
                null,
                false,
                false,
                List.of(),
                Pair.group(Pair.instance("nms", "alpha", "GOOD", "normal"))
                        .get(0)
                        .instances()
                        .get(0)
                        .headline(),
                List.of());
    }

    @Test
    void aMemberIsStoppedAndRemovedAfterItIsSaidWhatThatCosts() throws Exception {
        members("HEARD");
        server.node.groups = List.of(group("alpha", "beta"));
        visit("members.html");
        says("41 s ahead");
        browser.look("members");
        browser.click("[data-what=stop][data-name=alpha]");
        browser.until("document.getElementById('ask').open");
        says("Active on alpha: nms.");
        browser.look("members-stop");
        browser.click("#ask button.main");
        says("alpha is stopping.");
        assertTrue(server.node.hosts.asked.get(0).startsWith("stop alpha true "));

        members("GONE");
        browser.click("[data-what=remove][data-name=beta]");
        browser.until("document.getElementById('ask').open");
        browser.look("members-remove");
        browser.click("#ask input[type=checkbox]");
        browser.click("#ask button.main");
        says("beta was removed.");
        browser.look("members-missing");
    }

    @Test
    void hazelcastMembershipAndRunningJobsAreShown() throws Exception {
        members("HEARD");
        HazelcastView joined =
                new HazelcastView("JOINED", "2026-01-02T03:00:00Z", "5.7.0", 1000, 5000);
        HazelcastView absent = new HazelcastView("ABSENT", null, null, 1000, 5000);
        server.grid.connect(node -> node.value().equals("alpha") ? joined : absent);
        try (JobHandle job = server.jobs.tryLock("import", "aaa").orElseThrow()) {
            job.progress(() -> 50_000, () -> 200_000);
            visit("members.html");
            says("Not joined");
            says("50,000 / 200,000");
            says("Jobs on beta are not shown");
            browser.look("members-jobs");
        }
        says("No jobs are running.");
    }

    @Test
    void aRefusalStaysWhileTheNodeIsAskedAgainAndAgain() throws Exception {
        server.node.failure = new IllegalStateException("of this test");
        visit("members.html");
        browser.until("document.querySelector('.note.alarm')");
        members("GONE");
        server.node.failure = null;
        browser.click("[data-what=remove][data-name=beta]");
        browser.until("!document.querySelector('.note.alarm')");
        server.node.refusal = new RefusedException(ErrorCode.REFUSED, Phrase.plain("Not now."));
        browser.click("#ask input[type=checkbox]");
        browser.click("#ask button.main");
        says("Not now.");
        members("HEARD");
        browser.until("!document.querySelector('[data-what=remove]')");
        says("Not now.");
    }

    @Test
    void aHostIsInvitedComparedAndPaired() throws Exception {
        members("GONE");
        server.node.groups = List.of(group("alpha"));
        visit("pairing.html");
        browser.click("[data-what=invite]");
        says(FakeHosts.LINE);
        browser.look("pairing-join");
        server.node.hosts.come.add("beta");
        says("joined at");
        members("HEARD");
        says("Online: alpha, beta.");
        browser.look("pairing-joined");
        browser.click("[data-what=choose]");

        enter("plan-address", "10.77.0.300/24");
        browser.look("pairing-choose");
        browser.press(Browser.Key.ENTER);
        browser.until("document.activeElement?.getAttribute('aria-invalid')");
        says("write ADDRESS/PREFIX");
        browser.look("pairing-mistake");

        enter("plan-address", "10.77.0.100/24");
        server.node.hosts.unfit = true;
        browser.press(Browser.Key.ENTER);
        says("beta cannot take over yet.");
        browser.look("pairing-blocked");
        assertEquals(0, buttons("pair"));
        server.node.hosts.unfit = false;
        browser.click("[data-what=again]");
        says("The hosts are compatible.");
        browser.look("pairing-fits");
        browser.click("[data-what=pair]");
        browser.until("location.search === '?group=campus'");
        String paired = server.node.hosts.asked.get(1);
        assertTrue(paired.contains("address=10.77.0.100/24"), paired);
        assertTrue(paired.contains("home=alpha, backup=beta"), paired);
        server.node.groups = List.of(group("alpha", "beta"));
        says("beta can take over campus now.");
        browser.look("pairing-ready");

        browser.click("[data-what=services]");
        browser.click("[data-builtin=enable][value=radius]");
        enter("field-addresses", "10.77.0.101/24");
        browser.press(Browser.Key.ENTER);
        says("Add radius at 10.77.0.101/24");
        browser.click("#service-submit");
        says("is running and passed the test.");
        browser.click("[data-builtin=list]");
        says("Certificate expires");
        browser.look("pairing-services");
    }

    private static int buttons(String what) {
        return browser.value(
                        "document.querySelectorAll('main button[data-what=" + what + "]').length")
                .asInt();
    }

    @Test
    void aPageThatNothingIsToldGoesOnAsking() {
        server.node.failure = new IllegalStateException("of this test");
        visit("about.html");
        browser.until("document.querySelector('.note.alarm')");
        server.node.failure = null;
        says("Payara Micro");
        browser.until("!document.querySelector('.note.alarm')");
    }

    @Test
    void aCertificateOfOnesOwnIsInstalledAndTakenBack() throws Exception {
        visit("certificates.html");
        says("12 days left");
        browser.look("certificates");
        browser.click("[data-what=install]");
        enter("pem", "<b>no certificate</b>");
        browser.click("#ask button.main");
        says("The text has no certificate.");
        assertEquals(
                "<b>no certificate</b>",
                browser.value("document.getElementById('pem').value").asText());
        enter("pem", "-----BEGIN CERTIFICATE-----");
        browser.look("certificates-install");
        browser.click("#ask button.main");
        says("Failed on beta: no answer.");
        says("The certificate does not cover: 10.77.0.2.");
        browser.look("certificates-installed");
        browser.click("main [data-what=back]");
        browser.click("#ask button.main");
        browser.until("document.querySelector('main [data-what=renew]')");
        assertEquals(null, server.certificates.installed);
    }

    @Test
    void thePagesFitInEveryLanguageAndTheProductNamesItsParts() throws Exception {
        members("HEARD");
        server.node.groups = List.of(group("alpha"));
        for (String page :
                List.of(
                        "about",
                        "members",
                        "pairing",
                        "certificates",
                        "services",
                        "cluster-backup")) {
            visit(page + ".html");
            browser.until("document.querySelector('main .card')");
            for (String language : Texts.LANGUAGES) {
                browser.language(language);
                for (int width : new int[] {1440, 400}) {
                    browser.size(width, 900);
                    assertEquals(
                            0,
                            browser.value(
                                            "document.documentElement.scrollWidth -"
                                                    + " document.documentElement.clientWidth")
                                    .asInt(),
                            page + " is cut in " + language + " at " + width);
                }
            }
            browser.language("en");
        }
        visit("about.html");
        says("Payara Micro");
        says("CDDL-1.1");
        assertTrue(!browser.value("document.body.innerText").asText().contains("${"));
    }

    @Test
    void aDestinationOfNoticesIsAddedAndTriedFromEachNode() throws Exception {
        visit("/notices.html");
        says("No destinations configured");
        browser.click("[data-what=add][data-id=snmp]");
        enter("notice-name", "noc");
        enter("notice-address", "10.0.0.9");
        browser.choose("#notice-version", "v2c");
        enter("notice-community", "secret");
        browser.look("notices-add");
        browser.press(Browser.Key.ENTER);
        browser.until("document.getElementById('ask-problem')?.innerText.includes('HOST:PORT')");
        browser.look("notices-refused");
        enter("notice-address", "10.0.0.9:162");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('[data-key=noc]')");
        assertEquals(
                "secret",
                server.notices.settings().destinations().get(0).snmp().orElseThrow().community());

        browser.click("[data-key=noc] [data-what=test]");
        says("From alpha: delivered in 12 ms.");
        says("From beta: delivery failed: the manager does not confirm informs");
        browser.look("notices");
        browser.size(400, 900);
        browser.look("notices-narrow");
        browser.size(1440, 900);

        browser.click("[data-key=noc] [data-what=remove]");
        browser.click("#ask button[type=submit]");
        says("No destinations configured");

        browser.click("[data-what=add][data-id=webhook]");
        enter("notice-name", "pager");
        browser.choose("#notice-format", "pagerduty");
        enter("notice-token", "key");
        browser.look("notices-webhook");
        browser.press(Browser.Key.ENTER);
        says("https://events.pagerduty.com/<hidden:pager>");
        browser.look("notices-hidden");
        browser.click("[data-key=pager] [data-what=change]");
        enter("notice-name", "night");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('[data-key=night]')");
        assertEquals(
                "https://events.pagerduty.com/v2/enqueue",
                server.notices.settings().destinations().get(0).address());
        assertEquals("key", server.notices.settings().destinations().get(0).token());
        browser.click("[data-key=night] [data-what=remove]");
        browser.click("#ask button[type=submit]");
        says("No destinations configured");
    }
}
