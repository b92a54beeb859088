package io.understudy.testsupport.runner;

import java.util.Locale;

/** Each test outside the simulator is in exactly one tier. Tiers never share a JVM. */
enum Tier {
    SAFETY("safety & !campaign"),
    DEFAULT("!(full | slow | safety | campaign | simulator)"),
    EXTENDED("(full | slow) & !(safety | release | campaign)"),
    RELEASE("release & !(safety | campaign)"),
    CAMPAIGN("campaign");

    /** A JUnit tag expression. */
    final String tags;

    Tier(String tags) {
        this.tags = tags;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
