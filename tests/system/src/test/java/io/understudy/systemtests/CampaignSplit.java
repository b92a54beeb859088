package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/**
 * The gateway arbiter's documented limit in a campaign: the active node goes on alone behind a
 * firewall, and fails before the standby can know that.
 */
record CampaignSplit(CampaignSite site, String id) {

    private static final Pattern ID = Pattern.compile("\\d{8}-\\d{6}");
    private static final String EXPORT = "srv/split.zip";
    private static final String ROWS = "radius/radius/public.writes.csv";
    private static final String KEPT = "only-loser,\"%d\"";

    /** Returns the split that the cluster reports, if any. */
    static Optional<CampaignSplit> find(CampaignSite site) {
        return ID.matcher(site.hosts().type(ALPHA, "understudy instance split list"))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .map(id -> new CampaignSplit(site, id));
    }

    /** Fails unless the export has all {@code missing} rows. Then drops the split. */
    void assertKeptAndDrop(List<Long> missing) throws IOException {
        site.hosts()
                .type(
                        ALPHA,
                        "rm -f /%2$s; understudy instance split export %1$s -o /%2$s"
                                .formatted(id, EXPORT));
        if (!missing.isEmpty()) {
            Set<String> kept = exportedRows();
            assertEquals(
                    List.of(),
                    missing.stream().filter(row -> !kept.contains(KEPT.formatted(row))).toList(),
                    "acknowledged rows are lost, and not in the split's export");
        }
        site.hosts().type(ALPHA, "understudy instance split drop " + id + " --yes");
    }

    private Set<String> exportedRows() throws IOException {
        try (ZipFile export = new ZipFile(site.server(ALPHA).root().resolve(EXPORT).toFile())) {
            byte[] rows = export.getInputStream(export.getEntry(ROWS)).readAllBytes();
            return new String(rows, StandardCharsets.UTF_8).lines().collect(Collectors.toSet());
        }
    }
}
