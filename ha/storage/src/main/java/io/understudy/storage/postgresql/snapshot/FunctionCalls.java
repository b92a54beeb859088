package io.understudy.storage.postgresql.snapshot;

import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;
import static io.understudy.storage.snapshot.Sql.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets functions of a database work while that is loaded. {@code pg_restore} fills one table after
 * another, and lets no name be found that has no schema; a function that a constraint or an index
 * calls may need both, other tables and names.
 *
 * <p>So functions find names as at home until everything is loaded, and constraints that call them
 * are taken off and come back when all rows are there. One whose function is declared {@code
 * IMMUTABLE} stays: it needs no other table.
 */
final class FunctionCalls {

    private static final String VIOLATED = "23514";

    /**
     * The condition for a database's own functions: no extension's, and in a language that knows
     * names.
     */
    private static final String OWN =
            """
            n.nspname <> 'information_schema' AND n.nspname !~ '^pg_'
              AND l.lanname NOT IN ('c', 'internal')
              AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend e
                  WHERE e.classid = 'pg_catalog.pg_proc'::regclass AND e.objid = p.oid
                    AND e.deptype = 'e')
            """;

    private static final String FUNCTIONS =
            """
            SELECT format('ALTER FUNCTION %I.%I(%s)', n.nspname, p.proname,
                       pg_get_function_identity_arguments(p.oid)), quote_ident(n.nspname)
            FROM pg_catalog.pg_proc p
            JOIN pg_catalog.pg_namespace n ON n.oid = p.pronamespace
            JOIN pg_catalog.pg_language l ON l.oid = p.prolang
            WHERE p.prokind = 'f'
              AND p.prorettype NOT IN ('trigger'::regtype, 'event_trigger'::regtype)
              AND NOT EXISTS (SELECT FROM unnest(p.proconfig) c WHERE c LIKE 'search_path=%')
              AND
            """
                    + OWN;

    /** Those that were inherited go and come with the table that they are inherited from. */
    private static final String CONSTRAINTS =
            """
            SELECT c.conrelid::regclass, quote_ident(c.conname), pg_get_constraintdef(c.oid),
                   quote_literal(obj_description(c.oid, 'pg_constraint'))
            FROM pg_catalog.pg_constraint c
            WHERE c.contype = 'c' AND c.conrelid <> 0 AND c.coninhcount = 0
              AND EXISTS (SELECT FROM pg_catalog.pg_depend d
                  JOIN pg_catalog.pg_proc p ON p.oid = d.refobjid
                  JOIN pg_catalog.pg_namespace n ON n.oid = p.pronamespace
                  JOIN pg_catalog.pg_language l ON l.oid = p.prolang
                  WHERE d.classid = 'pg_catalog.pg_constraint'::regclass AND d.objid = c.oid
                    AND d.refclassid = 'pg_catalog.pg_proc'::regclass AND p.provolatile <> 'i'
                    AND
            """
                    + OWN
                    + ")";

    /**
     * A constraint that is taken off.
     *
     * @param comment as a literal, or null
     */
    private record Constraint(String table, String name, String definition, String comment) {}

    private final List<String> functions = new ArrayList<>();
    private final List<Constraint> constraints = new ArrayList<>();

    private FunctionCalls() {}

    /**
     * Makes a database ready whose tables are still empty.
     *
     * @param searchPath where its clients look for names, as written in SQL
     */
    static FunctionCalls prepared(Connection session, String searchPath) throws SQLException {
        FunctionCalls calls = new FunctionCalls();
        begin(session);
        for (List<String> function : rows(session, FUNCTIONS)) {
            calls.functions.add(function.get(0));
            String path = searchPath + ", " + function.get(1);
            execute(session, function.get(0) + " SET search_path TO " + path);
        }
        for (List<String> row : rows(session, CONSTRAINTS)) {
            calls.constraints.add(new Constraint(row.get(0), row.get(1), row.get(2), row.get(3)));
        }
        for (Constraint one : calls.constraints) {
            execute(session, "ALTER TABLE " + one.table() + " DROP CONSTRAINT " + one.name());
        }
        return calls;
    }

    /**
     * Puts everything back where all rows are there.
     *
     * @return constraints that some of the rows break, as they do at home: they hold for new ones
     */
    List<String> restore(Connection session) throws SQLException {
        begin(session);
        List<String> broken = new ArrayList<>();
        for (Constraint one : constraints) {
            String add =
                    "ALTER TABLE %s ADD CONSTRAINT %s %s"
                            .formatted(one.table(), one.name(), one.definition());
            try {
                execute(session, add);
            } catch (SQLException e) {
                if (!VIOLATED.equals(e.getSQLState())) {
                    throw e;
                }
                execute(session, add + " NOT VALID");
                broken.add("constraint " + one.name() + " of " + one.table());
            }
            if (one.comment() != null) {
                execute(
                        session,
                        "COMMENT ON CONSTRAINT %s ON %s IS %s"
                                .formatted(one.name(), one.table(), one.comment()));
            }
        }
        for (String function : functions) {
            execute(session, function + " RESET search_path");
        }
        return broken;
    }

    /** Has names shown with their schemas; a commit for each function need not reach the disk. */
    private static void begin(Connection session) throws SQLException {
        execute(session, "SET synchronous_commit = off");
        column(session, "SELECT set_config('search_path', '', false)");
    }
}
