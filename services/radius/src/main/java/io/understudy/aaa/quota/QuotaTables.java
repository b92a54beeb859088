package io.understudy.aaa.quota;

import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.Schema;
import io.understudy.part.store.WritableCopy;
import java.util.function.Supplier;

/** The tables of quotas and vouchers. */
public final class QuotaTables {

    /** Separate, because the older node of a rolling upgrade refuses a newer main schema. */
    private static final Schema SCHEMA =
            new Schema(QuotaTables.class, "understudy_quota_schema", 1);

    private QuotaTables() {}

    /** Returns the writable database with these tables, for one thread. */
    public static WritableCopy writable(Supplier<PartDatabase> place) {
        return new WritableCopy(place, SCHEMA);
    }
}
