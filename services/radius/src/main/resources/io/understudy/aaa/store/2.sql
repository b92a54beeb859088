-- What people look for: a user under all the names that devices send, and a hardware address in all
-- spellings.
CREATE FUNCTION understudy_person(name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE AS
$$ SELECT lower(regexp_replace(regexp_replace(name, '^[^\\]*\\', ''), '(.)@[^@]*$', '\1')) $$;
CREATE FUNCTION understudy_station(name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE AS
$$ SELECT CASE WHEN name ~* '^[0-9a-f]{2,6}([.:-]?[0-9a-f]{2,6}){1,5}$'
    AND length(regexp_replace(name, '[.:-]', '', 'g')) = 12
    THEN lower(regexp_replace(name, '[.:-]', '', 'g')) END $$;
CREATE INDEX radpostauth_by_person ON radpostauth (understudy_person(username), authdate);
CREATE INDEX radpostauth_by_station ON radpostauth (understudy_station(callingstationid), authdate)
    WHERE understudy_station(callingstationid) IS NOT NULL;
CREATE INDEX radpostauth_refused ON radpostauth (authdate) WHERE reply = 'Access-Reject';

-- What FreeRADIUS's tables have no column for.
CREATE TABLE understudy_user (
    username text PRIMARY KEY,
    note text,
    host text
);

-- What each import replaced, so that it can be taken back as one.
CREATE TABLE understudy_import (
    id bigserial PRIMARY KEY,
    kind text NOT NULL,
    made timestamptz NOT NULL DEFAULT now(),
    maker text NOT NULL,
    undone timestamptz,
    remained integer NOT NULL DEFAULT 0
);
CREATE TABLE understudy_import_row (
    import bigint NOT NULL REFERENCES understudy_import ON DELETE CASCADE,
    name text NOT NULL,
    former text,
    later text NOT NULL,
    PRIMARY KEY (import, name)
);
