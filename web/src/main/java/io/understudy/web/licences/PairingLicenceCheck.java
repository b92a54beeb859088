package io.understudy.web.licences;

import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ComparisonView;
import io.understudy.core.view.ComparisonView.Row;
import io.understudy.ejb.licences.pair.LicenceComparison;
import io.understudy.ejb.licences.pair.PairLicenceService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks node licences and class rules before a pairing, if the cluster has a licence server. */
@ApplicationScoped
public class PairingLicenceCheck {

    private static final System.Logger LOG = System.getLogger(PairingLicenceCheck.class.getName());

    @Inject private NodeSource source;
    @Inject private ServiceRegistry registry;
    @Inject private Provider<PairLicenceService> licences;

    /** Returns a comparison with the rows for licences added. They never block. */
    public ComparisonView addTo(ComparisonView hosts) throws RefusedException {
        List<Row> added = rows(hosts.home(), hosts.backup());
        return new ComparisonView(
                hosts.home(),
                hosts.backup(),
                Stream.concat(hosts.rows().stream(), added.stream()).toList(),
                hosts.blocked());
    }

    /** Returns the warnings for a node that joins a stand-alone group. */
    public List<Phrase> warnings(String group, String joining) throws RefusedException {
        for (ClusterView.Group one : source.node().status().view().groups()) {
            if (one.name().equals(group) && one.nodes().size() == 1) {
                String home = one.nodes().get(0);
                return rows(home, joining).stream()
                        .filter(row -> !row.level().equals("FITS"))
                        .map(row -> warning(row, home, joining))
                        .toList();
            }
        }
        return List.of();
    }

    private static Phrase warning(Row row, String home, String backup) {
        String atHome = Objects.toString(row.home(), "-");
        String atBackup = Objects.toString(row.backup(), "-");
        return switch (row.what()) {
            case "licence" -> Phrase.of("licences-pairing-missing", home, atHome, backup, atBackup);
            case "class" -> Phrase.of("licences-pair-class", backup, atBackup, atHome);
            case "class-unknown" -> Phrase.of("licences-pairing-class-unknown", backup);
            default -> Phrase.of("licences-pairing-unchecked", home);
        };
    }

    private List<Row> rows(String home, String backup) throws RefusedException {
        if (!registry.isRegistered(BuiltInService.LICENCES)) {
            return runsElsewhere() ? List.of(LicenceComparison.unchecked(backup)) : List.of();
        }
        try {
            return new LicenceComparison(licences.get().overview(), home, backup).rows();
        } catch (ServiceException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot read the node licences", e);
            return List.of(LicenceComparison.unchecked(backup));
        }
    }

    private boolean runsElsewhere() throws RefusedException {
        return source.node().status().view().groups().stream()
                .flatMap(group -> group.instances().stream())
                .flatMap(instance -> instance.services().stream())
                .anyMatch(service -> service.name().equals(BuiltInService.LICENCES.daemon()));
    }
}
