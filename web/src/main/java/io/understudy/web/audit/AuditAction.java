package io.understudy.web.audit;

import io.understudy.access.audit.model.AuditRecord;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a request does, and to which object. {@code actions.txt} has a line for each route.
 *
 * @param verb such as STOP
 */
public record AuditAction(String verb, Phrase object) {

    static final String DONE = "DONE";

    private static final String UNKNOWN = "-";
    private static final int MAX_NAME = 100;

    /** A line of the table. */
    record Route(String request, Pattern pattern, String verb, String object) {
        static Route parse(String line) {
            String[] columns = line.split(" {2,}", -1);
            String pattern = columns[0].replace("**", "(.+)").replace("*", "([^/]+)") + "/?";
            return new Route(columns[0], Pattern.compile(pattern), columns[1], columns[2]);
        }
    }

    static final List<Route> ROUTES = load();

    private static List<Route> load() {
        try (InputStream in = AuditAction.class.getResourceAsStream("actions.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(Route::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Describes a request.
     *
     * @param request its method and path
     * @param name the object's name; empty if the path has it
     * @param node the node that acts
     */
    static Phrase describe(String request, String name, String node, String outcome) {
        if (request.equals(UNKNOWN)) {
            return Phrase.of("audit.rejected");
        }
        if (request.startsWith("GET ") && !outcome.equals(DONE)) {
            return new AuditAction("READ", Phrase.plain(request.substring("GET ".length())))
                    .text(outcome);
        }
        for (Route route : ROUTES) {
            Matcher path = route.pattern().matcher(request);
            if (path.matches()) {
                Phrase object =
                        Phrase.of(
                                "object." + route.object(),
                                name.isEmpty() ? parameter(path, 1) : name,
                                parameter(path, 2),
                                node);
                return new AuditAction(route.verb(), object).text(outcome);
            }
        }
        return Phrase.plain(request);
    }

    /** Returns the record with an action; an earlier release, for example, has stored none. */
    static AuditRecord addTo(AuditRecord record) {
        return record.action() != null
                ? record
                : record.with(
                        describe(record.object(), "", record.member(), record.outcome()),
                        record.comment());
    }

    private static String parameter(Matcher path, int number) {
        return number <= path.groupCount() ? path.group(number) : "";
    }

    /** Returns "Stopped ..." for a success, and "Stop ..." for any other outcome. */
    Phrase text(String outcome) {
        return Phrase.of(
                (outcome.equals(DONE) ? "audited." : "audit.") + verb,
                object.mapTexts(
                        name ->
                                name.length() <= MAX_NAME
                                        ? name
                                        : name.substring(0, MAX_NAME) + "…"));
    }
}
