-- The functions of store/2.sql with the same results, so their indexes stay valid. Regular
-- expressions took half to three quarters of the time for a row of radpostauth.
CREATE OR REPLACE FUNCTION understudy_person(name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE AS
$$ SELECT lower(CASE WHEN strpos(name, '@') = 0 AND strpos(name, '\') = 0 THEN name
    ELSE regexp_replace(regexp_replace(name, '^[^\\]*\\', ''), '(.)@[^@]*$', '\1') END) $$;
CREATE OR REPLACE FUNCTION understudy_station(name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE AS
$$ SELECT CASE WHEN octet_length(replace(replace(replace(name, '-', ''), ':', ''), '.', '')) = 12
    AND name ~ '^(?:[0-9A-Fa-f][0-9A-Fa-f]+[.:-])*[0-9A-Fa-f][0-9A-Fa-f]+$'
    THEN lower(replace(replace(replace(name, '-', ''), ':', ''), '.', '')) END $$;

-- A connection caches an index with the function's body inlined, and would no longer find it for a
-- query with the new body. Any ALTER INDEX makes it read the index again, unless it has it open,
-- which the lock rules out. NOWAIT keeps logins from queueing behind this, as during a backup.
DO $$
DECLARE
    dependent record;
BEGIN
    FOR dependent IN
        SELECT DISTINCT indexrelid::regclass AS index, indrelid::regclass AS owner
        FROM pg_depend JOIN pg_index ON classid = 'pg_class'::regclass AND objid = indexrelid
        WHERE refclassid = 'pg_proc'::regclass AND refobjid IN (
            'understudy_person(text)'::regprocedure, 'understudy_station(text)'::regprocedure)
    LOOP
        EXECUTE format('LOCK TABLE %s NOWAIT', dependent.owner);
        IF (SELECT relkind FROM pg_class WHERE oid = dependent.index) = 'i' THEN
            EXECUTE format('ALTER INDEX %s RESET (deduplicate_items)', dependent.index);
        END IF;
    END LOOP;
END $$;
