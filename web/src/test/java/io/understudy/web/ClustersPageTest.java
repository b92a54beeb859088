package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.ejb.clusters.RegisteredCluster;
import io.understudy.web.browser.Browser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The overview of clusters in a browser. */
@Tag("servers")
@Tag("full")
class ClustersPageTest {
    private static final String BRANCH = "[data-key=cluster-branch]";

    @Test
    void administratorRegistersAClusterAndAViewerReadsIt(@TempDir Path data) throws Exception {
        try (OpenConsole console = OpenConsole.in(data);
                OtherSite site = new OtherSite(data.resolve("other"))) {
            Browser browser = console.browser();
            RestServer server = console.server();
            ConsoleUser user = new ConsoleUser(server, browser);
            String token = site.newToken("overview");
            site.server.node.faults =
                    List.of(
                            Fault.of(
                                    "NOTICES_FAIL", Severity.ALARM, "duty", 3, ConsoleUser.MARKUP));
            // The first request is slow, and must not count against the timeout.
            site.server.send(site.server.securely("/cluster/overview"));
            user.visit("clusters.html");
            user.sees("main", "No other cluster is registered.");
            browser.click("[data-cluster=add]");
            user.enter("name", "branch");
            user.enter("first", site.url + "/index.html");
            user.enter("token", token);
            user.enter("authority", site.authority);
            browser.click("#register .main");
            user.sees(".form-errors", "without a path");
            browser.look("clusters-form");
            user.enter("first", site.url);
            browser.click("#register .main");
            user.sees(BRANCH + ".alarm", ConsoleUser.MARKUP);
            assertEquals(1, user.count(BRANCH + " a[href='" + site.url + "/']"));

            List<String> released = List.of(site.node(200, OtherSite.RELEASED));
            server.services
                    .otherClusters()
                    .add(new RegisteredCluster("annex", released, site.authority, token), "ann");
            site.server.node.everybody.pass(Duration.ofDays(2));
            server.services.clusters.pass(Duration.ofSeconds(10));
            user.sees(BRANCH + ".alarm", "The token has expired");
            user.sees(".banner.good:last-child", "nms is active on alpha");
            browser.look("clusters");
            browser.click(BRANCH + " [data-cluster=replace]");
            browser.click("#new-token");
            browser.type(site.newToken("fresh"));
            user.confirm();
            user.sees(BRANCH, "Alerts to duty");
            browser.click(BRANCH + " [data-cluster=remove]");
            user.confirm();
            browser.until("!document.querySelector('" + BRANCH + "')");

            user.signInAsViewer();
            user.visit("clusters.html");
            browser.language("ja");
            user.sees(".banner.good", "nms は alpha で稼働中です");
            assertEquals(0, user.count("[data-cluster]"));
            server.node.failure = new IllegalStateException("this node fails");
            browser.until("!document.querySelector('.banner.good')");
        }
    }
}
