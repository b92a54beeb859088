package io.understudy.aaa.store;

import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.Schema;
import io.understudy.part.store.WritableCopy;
import java.util.function.Supplier;

/** The tables of RADIUS: FreeRADIUS's own, and those that only this server knows. */
public final class RadiusTables {

    private static final Schema SCHEMA =
            new Schema(RadiusTables.class, "understudy_schema", 3)
                    .extendedBy("quota")
                    .extendedBy("session")
                    .extendedBy("defaults");

    private RadiusTables() {}

    /** Returns the copy that takes changes, for one thread. */
    public static WritableCopy writable(Supplier<PartDatabase> place) {
        return new WritableCopy(place, SCHEMA);
    }
}
