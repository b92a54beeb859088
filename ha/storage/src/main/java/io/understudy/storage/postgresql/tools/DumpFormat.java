package io.understudy.storage.postgresql.tools;

/** The output formats of pg_dump that a dump can have. */
public enum DumpFormat {
    /** An SQL script for psql. */
    PLAIN,
    /** A compressed archive for pg_restore. */
    CUSTOM
}
