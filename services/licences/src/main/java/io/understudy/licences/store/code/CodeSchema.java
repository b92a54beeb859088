package io.understudy.licences.store.code;

import io.understudy.part.store.Schema;

/**
 * Adds authorisation codes and the quantity of an activation. They have their own version table, so
 * that an older server, which ignores them, can take over during a rolling upgrade.
 */
public final class CodeSchema {

    /** Applied after the main schema. */
    public static final Schema SCHEMA =
            new Schema(CodeSchema.class, "understudy_licence_code_schema", 1)
                    .extendedBy("licence_renewal");

    private CodeSchema() {}
}
