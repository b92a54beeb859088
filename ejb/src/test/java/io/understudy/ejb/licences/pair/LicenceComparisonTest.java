package io.understudy.ejb.licences.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.licences.view.LicensedHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class LicenceComparisonTest {

    private static final List<LicensedHost> HOSTS =
            List.of(
                    new LicensedHost("alpha", "alpha-id", "large"),
                    new LicensedHost("beta", "beta-id", "small"),
                    new LicensedHost("gamma", "gamma-id", "small"));
    private static final List<ClassRuleView> RULES =
            List.of(
                    new ClassRuleView("small", List.of("small"), List.of(), ""),
                    new ClassRuleView("large", List.of("small", "large"), List.of(), ""));

    private static PairActivation licence(String node, String main, String state) {
        String mainClass = main.equals("alpha") ? "large" : "small";
        String role = node.equals(main) ? "MAIN" : "STANDBY";
        return new PairActivation(
                1,
                node,
                role,
                node + "-id",
                main,
                "NMS",
                main + "-id",
                mainClass,
                "",
                state,
                0,
                List.of());
    }

    private static List<String> compare(
            String home, String backup, List<ClassRuleView> rules, PairActivation... activations) {
        return new LicenceComparison(
                        new PairLicensing(HOSTS, List.of(activations), rules), home, backup)
                .rows().stream()
                        .map(
                                row ->
                                        String.join(
                                                " ",
                                                row.what(),
                                                row.level(),
                                                row.home(),
                                                row.backup()))
                        .toList();
    }

    @Test
    void withoutLicencesAndRulesNothingIsCompared() {
        assertEquals(List.of(), compare("alpha", "beta", List.of()));
        assertEquals(List.of(), compare("alpha", "new", List.of()));
    }

    @Test
    void aProductNeedsAValidLicenceOnBothNodes() {
        PairActivation main = licence("alpha", "alpha", "VALID");
        PairActivation standby = licence("beta", "alpha", "VALID");
        assertEquals(
                List.of("licence FITS NMS NMS"),
                compare("alpha", "beta", List.of(), main, standby));
        assertEquals(
                List.of("licence WARN NMS null"),
                compare("alpha", "gamma", List.of(), main, standby));
        assertEquals(
                List.of("licence WARN NMS null"),
                compare("alpha", "beta", List.of(), main, licence("beta", "alpha", "REPLACED")));
        assertEquals(
                List.of("licence WARN null NMS"),
                compare("alpha", "beta", List.of(), licence("alpha", "alpha", "ENDED"), standby));
    }

    @Test
    void theStandbysClassMustAllowTheHomeNode() {
        assertEquals(List.of("class WARN large small"), compare("alpha", "beta", RULES));
        assertEquals(List.of("class FITS small large"), compare("beta", "alpha", RULES));
        assertEquals(List.of("class-unknown WARN large null"), compare("alpha", "new", RULES));
    }

    @Test
    void aServerThatTheStandbyAlreadyBacksCounts() {
        assertEquals(
                List.of("licence WARN NMS null", "class WARN small+small large"),
                compare(
                        "beta",
                        "alpha",
                        RULES,
                        licence("beta", "beta", "VALID"),
                        licence("alpha", "gamma", "VALID")));
    }

    @Test
    void theMainServerMayRejoinItsStandby() {
        assertEquals(
                List.of("licence FITS NMS NMS"),
                compare(
                        "alpha",
                        "beta",
                        RULES,
                        licence("beta", "beta", "VALID"),
                        licence("alpha", "beta", "VALID")));
    }
}
