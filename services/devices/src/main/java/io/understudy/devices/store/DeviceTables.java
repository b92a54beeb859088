package io.understudy.devices.store;

import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.Schema;
import io.understudy.part.store.WritableCopy;
import java.util.function.Supplier;

/** The tables in which devices are kept, in the database of the instance. */
public final class DeviceTables {

    private static final Schema SCHEMA =
            new Schema(DeviceTables.class, "understudy_device_schema", 1)
                    .extendedBy("device_encoding");

    private DeviceTables() {}

    /** Returns the copy that takes changes, for one thread. */
    public static WritableCopy writable(Supplier<PartDatabase> place) {
        return new WritableCopy(place, SCHEMA);
    }
}
