package io.understudy.licences.store.holder;

import io.understudy.part.store.Schema;

/**
 * Adds the columns that bind a role to its holder. They have a version table of their own: an older
 * server works with them, but would refuse a higher version of the main schema, and so could not
 * take over during a rolling upgrade.
 */
public final class HolderSchema {

    /** Applied after the main schema. */
    public static final Schema SCHEMA =
            new Schema(HolderSchema.class, "understudy_licence_holder_schema", 1);

    private HolderSchema() {}
}
