-- Indexes are most of the cost of a login's row. Searches use radpostauth_by_person, and a partial
-- index evaluates its function twice. An existing log keeps both: a rebuild would block it, and the
-- site's own queries may rely on them.
DO $$
BEGIN
    IF NOT EXISTS (SELECT FROM radpostauth OFFSET 100) THEN
        LOCK TABLE radpostauth NOWAIT;
        DROP INDEX IF EXISTS radpostauth_by_user, radpostauth_by_station;
        CREATE INDEX radpostauth_by_station
            ON radpostauth (understudy_station(callingstationid), authdate);
    END IF;
END $$;
