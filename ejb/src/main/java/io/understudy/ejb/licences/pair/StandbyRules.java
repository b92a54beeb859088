package io.understudy.ejb.licences.pair;

import io.understudy.licences.view.LicensedHost;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Applies the class rules to the current activations. */
record StandbyRules(PairLicensing all) {

    /** Returns the classes of the main servers that a standby would back, with one more. */
    Collection<String> backedClasses(String standby, String product, LicensedHost main) {
        Map<String, String> classByHost = new HashMap<>();
        for (PairActivation one : all.activations()) {
            if (one.role().equals(ActivationEntity.STANDBY)
                    && one.state().equals("VALID")
                    && one.node().equals(standby)
                    && one.product().equals(product)) {
                classByHost.put(one.mainHost(), one.mainClass());
            }
        }
        classByHost.put(main.id(), main.hostClass());
        return classByHost.values();
    }

    /** Without any rule, a standby may back one or two main servers of any class. */
    boolean allow(String standbyClass, Collection<String> mainClasses) {
        if (all.classes().isEmpty()) {
            return mainClasses.size() <= 2;
        }
        return all.classes().stream()
                .filter(rule -> rule.name().equals(standbyClass))
                .map(rule -> mainClasses.size() == 1 ? rule.backs() : rule.backsTwo())
                .anyMatch(backed -> backed.contains(ClassRule.combine(mainClasses)));
    }
}
