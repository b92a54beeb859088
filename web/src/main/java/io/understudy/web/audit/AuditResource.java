package io.understudy.web.audit;

import io.understudy.access.api.AuditLog;
import io.understudy.access.audit.model.AuditRecord;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import io.understudy.web.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** Records of every change. */
@Path("audit")
@RequestScoped
public class AuditResource {

    /** Only for those who ask for it. */
    private static final String TABLE = "text/csv;charset=UTF-8;qs=0.5";

    private static final int USUAL = 50;
    private static final int MOST_PAGES = 40;
    private static final Pattern PLACE = Pattern.compile("[0-9T:.Z-]{1,40}/[^/]{1,64}/\\d{1,18}");

    @Inject private NodeSource source;
    @Context private HttpHeaders headers;

    /** Returns records, the newest first. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("audit.read")
    @Operation(
            summary = "Search the audit log, newest first",
            description =
                    "Pass `next` as `after` for the next page; it is empty at the end."
                            + " `silent` lists the members whose records are missing.")
    public AuditLog.Page records(
            @Parameter(description = "With these words in any field") @QueryParam("text")
                    String text,
            @Parameter(description = "Only by this account or program") @QueryParam("who")
                    String who,
            @Parameter(description = "Not before this time, with offset") @QueryParam("since")
                    String since,
            @Parameter(description = "Not after this time, with offset") @QueryParam("until")
                    String until,
            @Parameter(description = "The `next` of the previous page") @QueryParam("after")
                    String after,
            @Parameter(description = "At most so many, 1 to 500, usually 50") @QueryParam("limit")
                    String limit,
            @Parameter(description = "true: omit a BEGUN record whose result is on this page")
                    @QueryParam("merge")
                    String merge)
            throws RefusedException {
        int most = (int) Malformed.number("limit", limit, 1, AuditSearch.MOST, USUAL);
        AuditLog.Page page = find(search(text, who, since, until, after, most));
        return Malformed.flag("merge", merge)
                ? new AuditLog.Page(merged(page.records()), page.next(), page.silent())
                : page;
    }

    /** The members know an action in English only, so other languages are matched here. */
    private AuditLog.Page find(AuditSearch wanted) throws RefusedException {
        String language = Texts.choose(null, headers.getHeaderString(HttpHeaders.ACCEPT_LANGUAGE));
        if (language.equals(Texts.FIRST) || wanted.text().chars().allMatch(c -> c < 128)) {
            return read(wanted);
        }
        List<AuditRecord> found = new ArrayList<>();
        AuditLog.Page page = new AuditLog.Page(List.of(), wanted.after(), List.of());
        for (int i = 0; i < MOST_PAGES && (i == 0 || !page.next().isEmpty()); i++) {
            page =
                    read(
                            new AuditSearch(
                                    "",
                                    wanted.who(),
                                    wanted.since(),
                                    wanted.until(),
                                    page.next(),
                                    AuditSearch.MOST));
            for (AuditRecord record : page.records()) {
                if (wanted.fits(record)
                        || record.action()
                                .in(Locale.forLanguageTag(language))
                                .contains(wanted.text())) {
                    found.add(record);
                }
                if (found.size() == wanted.limit()) {
                    return new AuditLog.Page(found, record.place(), page.silent());
                }
            }
        }
        return new AuditLog.Page(found, page.next(), page.silent());
    }

    private AuditLog.Page read(AuditSearch wanted) throws RefusedException {
        AuditLog.Page page = source.access().audit().search(wanted);
        return new AuditLog.Page(
                page.records().stream().map(AuditAction::addTo).toList(),
                page.next(),
                page.silent());
    }

    /** Keeps the newest record of each operation, with the comments of both. */
    private static List<AuditRecord> merged(List<AuditRecord> newestFirst) {
        Map<String, AuditRecord> shown = new LinkedHashMap<>();
        for (AuditRecord record : newestFirst) {
            shown.merge(
                    Objects.requireNonNullElse(record.operation(), record.place()),
                    record,
                    AuditResource::merged);
        }
        return List.copyOf(shown.values());
    }

    private static AuditRecord merged(AuditRecord end, AuditRecord begun) {
        if (end.comment().contains(begun.comment())) {
            return end;
        }
        return end.with(
                end.action(),
                begun.comment() + (end.comment().isEmpty() ? "" : "; " + end.comment()));
    }

    /** Returns records for a spreadsheet. */
    @GET
    @Produces(TABLE)
    @Needs("audit.read")
    @Operation(
            summary = "Export at most 20,000 records; the export is audited",
            description =
                    "The last lines say what is missing: `MORE_BEFORE` a time, or"
                            + " `NO_ANSWER` from a member.")
    public String table(
            @QueryParam("text") String text,
            @QueryParam("who") String who,
            @QueryParam("since") String since,
            @QueryParam("until") String until)
            throws RefusedException {
        AuditSearch wanted = search(text, who, since, until, null, AuditSearch.MOST);
        StringBuilder table = new StringBuilder(AuditCsv.HEAD);
        Set<String> silent = new TreeSet<>();
        String next = "";
        for (int i = 0; i < MOST_PAGES && (i == 0 || !next.isEmpty()); i++) {
            AuditLog.Page page = find(wanted.after(next));
            table.append(AuditCsv.lines(page.records()));
            silent.addAll(page.silent());
            next = page.next();
        }
        if (!next.isEmpty()) {
            table.append(AuditCsv.missing("-", "MORE_BEFORE " + next.split("/")[0]));
        }
        silent.forEach(member -> table.append(AuditCsv.missing(member, "NO_ANSWER")));
        return table.toString();
    }

    static boolean isTable(MediaType type) {
        return type != null && type.getSubtype().equals("csv");
    }

    private static AuditSearch search(
            String text, String who, String since, String until, String after, int limit)
            throws RefusedException {
        if (after != null && !after.isEmpty() && !PLACE.matcher(after).matches()) {
            throw Malformed.because(Phrase.of("after-unknown"));
        }
        if (after != null && !after.isEmpty()) {
            moment("after", after.substring(0, after.indexOf('/')));
        }
        return new AuditSearch(
                text == null ? "" : text.strip(),
                who == null ? "" : who,
                moment("since", since),
                moment("until", until),
                after == null ? "" : after,
                limit);
    }

    private static String moment(String name, String text) throws RefusedException {
        if (text == null || text.isEmpty()) {
            return "";
        }
        try {
            Instant at = OffsetDateTime.parse(text).toInstant();
            return at.toString();
        } catch (DateTimeParseException e) {
            throw Malformed.value(
                    name, text, Phrase.of("write-offset-time", "2026-01-02T15:30:00+01:00"));
        }
    }
}
