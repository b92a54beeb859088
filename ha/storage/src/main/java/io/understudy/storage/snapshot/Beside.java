package io.understudy.storage.snapshot;

/** The databases that live beside a cold one, named after it. */
public enum Beside {
    /** The database that is being restored, until it is checked. */
    INCOMING("_incoming"),
    /** The database that the last restore replaced. */
    PREVIOUS("_previous"),
    /** The database that a restore drill loads, counts and drops. */
    DRILL("_drill"),
    /** The database that the preflight loads a schema into, and drops. */
    TRIAL("_proving");

    private final String suffix;

    Beside(String suffix) {
        this.suffix = suffix;
    }

    public String of(String database) {
        return database + suffix;
    }
}
