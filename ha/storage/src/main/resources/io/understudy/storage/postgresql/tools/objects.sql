-- The objects that a dump holds. Every other query in this directory continues this statement.
-- Objects of extensions are left out, because CREATE EXTENSION makes them.
WITH user_schema AS (
    SELECT oid, nspname FROM pg_namespace
    WHERE nspname !~ '^pg_' AND nspname <> 'information_schema'
), extension_member AS (
    SELECT classid, objid FROM pg_depend WHERE deptype = 'e'
), user_class AS (
    SELECT c.*, c.oid::regclass::text AS name FROM pg_class c
    WHERE relnamespace IN (SELECT oid FROM user_schema)
      AND ('pg_class'::regclass, c.oid) NOT IN (SELECT * FROM extension_member)
), user_column AS (
    SELECT a.*, c.name AS relation, c.relkind, pg_get_expr(d.adbin, d.adrelid) AS expression,
           format('%I %s', attname, format_type(atttypid, atttypmod))
           || CASE WHEN attcollation <> t.typcollation
                   THEN ' COLLATE ' || attcollation::regcollation ELSE '' END AS definition,
           t.typstorage
    FROM user_class c
    JOIN pg_attribute a ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
    JOIN pg_type t ON t.oid = atttypid
    LEFT JOIN pg_attrdef d ON (adrelid, adnum) = (attrelid, attnum)
), user_type AS (
    -- Without array types and the row types of tables and views.
    SELECT t.*, t.oid::regtype::text AS name FROM pg_type t
    WHERE typnamespace IN (SELECT oid FROM user_schema)
      AND ('pg_type'::regclass, t.oid) NOT IN (SELECT * FROM extension_member)
      AND NOT EXISTS (SELECT FROM pg_type element WHERE element.typarray = t.oid)
      AND (typrelid = 0 OR typrelid IN (SELECT oid FROM user_class WHERE relkind = 'c'))
), user_routine AS (
    SELECT p.*, p.oid::regprocedure::text AS name FROM pg_proc p
    WHERE pronamespace IN (SELECT oid FROM user_schema)
      AND ('pg_proc'::regclass, p.oid) NOT IN (SELECT * FROM extension_member)
), user_sequence AS (
    -- deptype is 'a' for the sequence of a serial column, and 'i' for that of an identity column.
    SELECT c.oid, c.name, c.relpersistence, seqtypid, seqstart, deptype, refobjid, refobjsubid,
           format('START WITH %s INCREMENT BY %s MINVALUE %s MAXVALUE %s CACHE %s%s',
                  seqstart, seqincrement, seqmin, seqmax, seqcache,
                  CASE WHEN seqcycle THEN ' CYCLE' END) AS options
    FROM user_class c
    JOIN pg_sequence ON seqrelid = c.oid
    LEFT JOIN pg_depend ON (classid, objid) = ('pg_class'::regclass, c.oid)
         AND refclassid = 'pg_class'::regclass AND deptype IN ('a', 'i')
)
