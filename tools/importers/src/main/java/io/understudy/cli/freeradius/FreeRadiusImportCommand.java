package io.understudy.cli.freeradius;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.aaa.migration.MigrationTable;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Columns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code understudy radius import}. The command reads and checks the source itself, so the node
 * needs no access to it, and a dry run works before there is a node.
 */
@Command(name = "freeradius")
public final class FreeRadiusImportCommand extends RemoteCommand {

    /** A little more than the node gives an import job. */
    private static final Duration TIME_LIMIT = Duration.ofMinutes(35);

    @Mixin private SourceOptions sources;

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Option(names = "--replace")
    private boolean replace;

    @Option(names = "--accept-differences")
    private boolean acceptDifferences;

    @Option(names = "--accept-wider-access")
    private boolean acceptWiderAccess;

    public FreeRadiusImportCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (UploadFile upload = new UploadFile()) {
            SiteBuilder site = new SiteBuilder(console, upload);
            sources.readInto(site, console);
            if (site.isEmpty() && site.findings().differences() == 0) {
                throw console.failure(ExitCode.FAILED, "migrate.empty");
            }
            HttpRequest.BodyPublisher body = upload.finish();
            if (body.contentLength() > MigrationTable.MAX_BYTES) {
                throw site.tooLarge();
            }
            submit(site, body);
            return ExitCode.DONE;
        } catch (IOException | UncheckedIOException e) {
            throw console.failure(
                    ExitCode.FAILED, "migrate.spool", System.getProperty("java.io.tmpdir"), e);
        }
    }

    private void submit(SiteBuilder site, HttpRequest.BodyPublisher body) {
        ObjectNode report = report(site);
        if (!node.json()) {
            site.findings().print();
        }
        if (!dryRun && !acceptWiderAccess && site.findings().mayWidenAccess()) {
            tell(report, () -> {});
            throw console.failure(ExitCode.FAILED, "migrate.widens");
        }
        if (!dryRun && !acceptDifferences && site.findings().differences() > 0) {
            tell(report, () -> {});
            throw console.failure(ExitCode.FAILED, "migrate.differences");
        }
        if (!dryRun || node.isKnown(console)) {
            JsonNode answer = upload(body);
            answer.fieldNames().forEachRemaining(field -> report.set(field, answer.get(field)));
        }
        tell(report, () -> print(report));
    }

    private JsonNode upload(HttpRequest.BodyPublisher body) {
        try {
            return node.client(console)
                    .waiting(TIME_LIMIT)
                    .upload(
                            "/api/v1/aaa/migrations?dryRun=" + dryRun + "&replace=" + replace,
                            body);
        } catch (Failure refusal) {
            // The message names --replace; this code's general advice is to choose another name.
            throw refusal.getMessage().endsWith("[NAME_TAKEN]")
                    ? new Failure(refusal.exitCode(), refusal.getMessage(), "")
                    : refusal;
        }
    }

    private static ObjectNode report(SiteBuilder site) {
        return NodeClient.JSON
                .createObjectNode()
                .put("stored", false)
                .put("users", site.count(MigrationTable.USER))
                .put("groups", site.count(MigrationTable.GROUP))
                .put("deviceGroups", site.count(MigrationTable.DEVICE_GROUP))
                .put("clients", site.count(MigrationTable.NAS))
                .put("sessions", site.count(MigrationTable.RADACCT))
                .put("addresses", site.count(MigrationTable.RADIPPOOL))
                .put("differences", site.findings().differences())
                .putPOJO("findings", site.findings().all());
    }

    private void print(JsonNode report) {
        console.say(
                "migrate.counts",
                Stream.of("users", "groups", "clients", "sessions", "addresses")
                        .map(report::path)
                        .toArray());
        if (report.path("deviceGroups").asInt() > 0) {
            console.say("migrate.device-groups", report.path("deviceGroups"));
        }
        if (!report.has("existing")) {
            console.say("migrate.no-node");
        } else if (report.path("existing").asInt() > 0) {
            console.say(
                    dryRun ? "migrate.existing" : "migrate.replaced",
                    report.path("existing"),
                    report.path("existingNames"));
        }
        printNames(report, "kept", "migrate.kept");
        printNames(report, "removed", replace && !dryRun ? "migrate.removed" : "migrate.to-remove");
        console.say(dryRun ? "migrate.dry-run" : "migrate.done");
    }

    private void printNames(JsonNode report, String field, String heading) {
        int count = report.path(field).asInt();
        JsonNode names = report.path(field + "Names");
        if (count > 0) {
            console.say(heading, count);
            names.forEach(name -> console.out().println("  " + Columns.printable(name.asText())));
        }
        if (count > names.size()) {
            console.say("migrate.more", count - names.size());
        }
    }
}
