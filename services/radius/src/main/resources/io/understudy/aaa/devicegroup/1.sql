-- A request belongs to the first group, by position, that has a matching line in devices. If any of
-- the other three lists has an element, a login must match one of those elements.
CREATE TABLE IF NOT EXISTS understudy_huntgroup (
    name text PRIMARY KEY,
    position integer NOT NULL,
    devices text[] NOT NULL DEFAULT '{}',
    users text[] NOT NULL DEFAULT '{}',
    groups text[] NOT NULL DEFAULT '{}',
    conditions text[] NOT NULL DEFAULT '{}'
);

-- Changes no row, but fires the triggers that make the servers read devices and groups again.
CREATE OR REPLACE FUNCTION understudy_huntgroup_changed() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER AS
$$ BEGIN DELETE FROM radgroupcheck WHERE false; RETURN NULL; END $$;
DO $$ BEGIN
    EXECUTE format('ALTER FUNCTION understudy_huntgroup_changed() SET search_path = %I, pg_temp',
        current_schema());
END $$;
DROP TRIGGER IF EXISTS understudy_huntgroup_changed ON understudy_huntgroup;
CREATE TRIGGER understudy_huntgroup_changed
    AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON understudy_huntgroup
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_huntgroup_changed();
