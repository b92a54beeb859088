package io.understudy.ejb.licences.pair;

import io.understudy.core.view.ComparisonView.Row;
import io.understudy.licences.view.LicensedHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compares the licences and classes of two nodes that are to become a pair. It only warns: a node
 * that has never run the licence server can activate a licence only after the pairing.
 */
public record LicenceComparison(PairLicensing all, String home, String backup) {

    /** Returns the row that stands for licences that cannot be read. */
    public static Row unchecked(String backup) {
        return new Row("licence-unchecked", null, null, "WARN", backup, null);
    }

    /** Returns no rows if the home node has no activations and there are no class rules. */
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        licences().ifPresent(rows::add);
        host(home).flatMap(this::classes).ifPresent(rows::add);
        return rows;
    }

    /**
     * Each product that was activated on the home node needs a valid licence on both. A standby
     * licence counts only if it is one of the home node's licences.
     */
    private Optional<Row> licences() {
        List<String> needed = products(home, one -> true);
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        List<String> atHome = products(home, LicenceComparison::isValid);
        List<String> atBackup = products(backup, one -> isValid(one) && coversHome(one));
        boolean fits = atHome.containsAll(needed) && atBackup.containsAll(needed);
        return Optional.of(row("licence", joined(atHome), joined(atBackup), fits));
    }

    private Optional<Row> classes(LicensedHost main) {
        List<String> products = products(home, one -> one.role().equals(ActivationEntity.MAIN));
        if (products.isEmpty() && !products(home, LicenceComparison::isValid).isEmpty()) {
            // The home node holds the standby licence, so the rules were applied the other way.
            return Optional.empty();
        }
        Optional<String> standbyClass = host(backup).map(LicensedHost::hostClass);
        boolean hasRules = !all.classes().isEmpty();
        if (standbyClass.isEmpty()) {
            return Optional.of(row("class-unknown", main.hostClass(), null, false))
                    .filter(row -> hasRules);
        }
        StandbyRules rules = new StandbyRules(all);
        for (String product : products.isEmpty() ? List.of("") : products) {
            Collection<String> backed = rules.backedClasses(backup, product, main);
            if (!rules.allow(standbyClass.get(), backed)) {
                return Optional.of(
                        row("class", ClassRule.combine(backed), standbyClass.get(), false));
            }
        }
        return Optional.of(row("class", main.hostClass(), standbyClass.get(), true))
                .filter(row -> hasRules);
    }

    private Optional<LicensedHost> host(String node) {
        return all.hosts().stream().filter(host -> host.node().equals(node)).findFirst();
    }

    private List<String> products(String node, Predicate<PairActivation> wanted) {
        return all.activations().stream()
                .filter(one -> one.node().equals(node) && wanted.test(one))
                .map(PairActivation::product)
                .distinct()
                .toList();
    }

    private boolean coversHome(PairActivation atBackup) {
        return atBackup.role().equals(ActivationEntity.MAIN)
                || all.activations().stream()
                        .anyMatch(
                                one ->
                                        one.node().equals(home)
                                                && one.licence().equals(atBackup.licence()));
    }

    private static boolean isValid(PairActivation activation) {
        return activation.state().equals("VALID");
    }

    private static String joined(List<String> products) {
        return String.join(", ", products);
    }

    private Row row(String what, String atHome, String atBackup, boolean fits) {
        return new Row(
                what,
                nullIfEmpty(atHome),
                nullIfEmpty(atBackup),
                fits ? "FITS" : "WARN",
                fits ? null : backup,
                null);
    }

    private static String nullIfEmpty(String value) {
        return value == null || value.isEmpty() ? null : value;
    }
}
