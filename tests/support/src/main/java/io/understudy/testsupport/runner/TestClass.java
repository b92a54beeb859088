package io.understudy.testsupport.runner;

import io.understudy.testsupport.Cost;
import java.util.Set;

/**
 * The tests that one class has in one tier.
 *
 * @param module its directory in the checkout
 * @param fixture its {@code @ExtendWith}, through which classes share a cluster; or empty
 * @param locks its {@code @ResourceLock} values
 * @param cost as recorded
 */
record TestClass(
        String module, String name, Tier tier, String fixture, Set<String> locks, Cost cost) {

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    boolean startsCluster() {
        return module.equals("tests/system") && name.endsWith("IT");
    }
}
