package io.understudy.web.dashboard;

import io.understudy.core.view.AvailabilityView;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.part.CsvExport;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The availability report. */
@Path("availability")
@RequestScoped
public class AvailabilityResource {

    private static final String MONTH = "Such as 2026-01; default: the last 30 days";
    private static final String ZONE =
            "The time zone of the days, such as Asia/Tokyo; default: UTC";
    private static final int MAX_LISTED = 1000;

    @Inject private NodeSource source;

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary = "Get uptime, outages and backup verifications of a period",
            description = "Time without records is unknown, and counts as neither up nor down.")
    public AvailabilityView report(
            @Parameter(description = MONTH) @QueryParam("month") String month,
            @Parameter(description = ZONE) @QueryParam("zone") String zone,
            @Parameter(description = "Outages and verifications to list, 0 to 1000; default: 1000")
                    @QueryParam("limit")
                    String limit)
            throws RefusedException {
        int listed = (int) Malformed.number("limit", limit, 0, MAX_LISTED, MAX_LISTED);
        return source.node().availability().report(month(month), zone(zone), listed);
    }

    @GET
    @Produces("text/csv;charset=UTF-8;qs=0.5")
    @Needs("cluster.read")
    @Operation(summary = "Export the report with all its entries; the export is audited")
    public InputStream export(
            @Parameter(description = MONTH) @QueryParam("month") String month,
            @Parameter(description = ZONE) @QueryParam("zone") String zone)
            throws RefusedException, ServiceException {
        AvailabilityView report =
                source.node().availability().report(month(month), zone(zone), Integer.MAX_VALUE);
        return CsvExport.of(writer -> AvailabilityCsv.write(report, writer));
    }

    private static Optional<YearMonth> month(String text) throws RefusedException {
        if (text != null && !text.matches("\\d{4}-(0[1-9]|1[0-2])")) {
            throw Malformed.value("month", text, Phrase.of("write-like", "YYYY-MM", "2026-01"));
        }
        return Optional.ofNullable(text).map(YearMonth::parse);
    }

    private static ZoneId zone(String text) throws RefusedException {
        try {
            return ZoneId.of(text == null ? "UTC" : text);
        } catch (DateTimeException e) {
            throw Malformed.value(
                    "zone", text, Phrase.of("write-like", "Region/City", "Asia/Tokyo"));
        }
    }
}
