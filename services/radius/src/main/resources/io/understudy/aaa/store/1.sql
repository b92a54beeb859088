-- FreeRADIUS's own tables under its names, for a database that does not have them yet.
CREATE TABLE IF NOT EXISTS nas (
    id serial PRIMARY KEY,
    nasname text NOT NULL,
    shortname text NOT NULL,
    type text NOT NULL DEFAULT 'other',
    ports integer,
    secret text NOT NULL,
    server text,
    community text,
    description text
);
CREATE TABLE IF NOT EXISTS radcheck (
    id serial PRIMARY KEY,
    username text NOT NULL DEFAULT '',
    attribute text NOT NULL DEFAULT '',
    op varchar(2) NOT NULL DEFAULT '==',
    value text NOT NULL DEFAULT ''
);
CREATE TABLE IF NOT EXISTS radreply (
    id serial PRIMARY KEY,
    username text NOT NULL DEFAULT '',
    attribute text NOT NULL DEFAULT '',
    op varchar(2) NOT NULL DEFAULT '=',
    value text NOT NULL DEFAULT ''
);
CREATE TABLE IF NOT EXISTS radusergroup (
    id serial PRIMARY KEY,
    username text NOT NULL DEFAULT '',
    groupname text NOT NULL DEFAULT '',
    priority integer NOT NULL DEFAULT 0
);
CREATE TABLE IF NOT EXISTS radgroupcheck (
    id serial PRIMARY KEY,
    groupname text NOT NULL DEFAULT '',
    attribute text NOT NULL DEFAULT '',
    op varchar(2) NOT NULL DEFAULT '==',
    value text NOT NULL DEFAULT ''
);
CREATE TABLE IF NOT EXISTS radgroupreply (
    id serial PRIMARY KEY,
    groupname text NOT NULL DEFAULT '',
    attribute text NOT NULL DEFAULT '',
    op varchar(2) NOT NULL DEFAULT '=',
    value text NOT NULL DEFAULT ''
);
CREATE TABLE IF NOT EXISTS radacct (
    radacctid bigserial PRIMARY KEY,
    acctsessionid text NOT NULL,
    acctuniqueid text NOT NULL UNIQUE,
    username text,
    realm text,
    nasipaddress inet NOT NULL,
    nasportid text,
    nasporttype text,
    acctstarttime timestamptz,
    acctupdatetime timestamptz,
    acctstoptime timestamptz,
    acctinterval bigint,
    acctsessiontime bigint,
    acctauthentic text,
    connectinfo_start text,
    connectinfo_stop text,
    acctinputoctets bigint,
    acctoutputoctets bigint,
    calledstationid text,
    callingstationid text,
    acctterminatecause text,
    servicetype text,
    framedprotocol text,
    framedipaddress inet,
    framedipv6address inet,
    framedipv6prefix inet,
    framedinterfaceid text,
    delegatedipv6prefix inet
);
CREATE TABLE IF NOT EXISTS radpostauth (
    id bigserial PRIMARY KEY,
    username text NOT NULL,
    pass text,
    reply text,
    calledstationid text,
    callingstationid text,
    authdate timestamptz NOT NULL DEFAULT now()
);

-- What this server knows beyond that.
ALTER TABLE nas ADD COLUMN IF NOT EXISTS messageauthenticator text;
ALTER TABLE radacct ADD COLUMN IF NOT EXISTS sessionkey text;
-- FreeRADIUS has these since 3.0.18.
ALTER TABLE radacct
    ADD COLUMN IF NOT EXISTS framedipv6address inet,
    ADD COLUMN IF NOT EXISTS framedipv6prefix inet,
    ADD COLUMN IF NOT EXISTS framedinterfaceid text,
    ADD COLUMN IF NOT EXISTS delegatedipv6prefix inet;
ALTER TABLE radpostauth
    ADD COLUMN IF NOT EXISTS nasipaddress inet,
    ADD COLUMN IF NOT EXISTS nasname text,
    ADD COLUMN IF NOT EXISTS nasportid text,
    ADD COLUMN IF NOT EXISTS method text,
    ADD COLUMN IF NOT EXISTS reason text,
    ADD COLUMN IF NOT EXISTS rule text,
    ADD COLUMN IF NOT EXISTS node text;

CREATE INDEX IF NOT EXISTS radcheck_by_name ON radcheck (username, attribute);
CREATE INDEX IF NOT EXISTS radreply_by_name ON radreply (username, attribute);
CREATE INDEX IF NOT EXISTS radusergroup_by_name ON radusergroup (username);
CREATE INDEX IF NOT EXISTS radacct_by_session ON radacct (sessionkey, acctstarttime);
CREATE INDEX IF NOT EXISTS radacct_open ON radacct (nasipaddress, acctstarttime)
    WHERE acctstoptime IS NULL;
CREATE INDEX IF NOT EXISTS radacct_by_user ON radacct (username, acctstarttime);
CREATE INDEX IF NOT EXISTS radpostauth_by_user ON radpostauth (username, authdate);
CREATE INDEX IF NOT EXISTS radpostauth_by_time ON radpostauth (authdate);

-- Rises with each change of devices, users and groups, whoever makes it.
CREATE TABLE understudy_policy (version bigint NOT NULL);
INSERT INTO understudy_policy VALUES (1);
-- Whoever may change those tables needs no right to this one, and no table of theirs takes its place.
CREATE FUNCTION understudy_policy_changed() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
$$ BEGIN UPDATE understudy_policy SET version = version + 1; RETURN NULL; END $$;
DO $$ BEGIN
    EXECUTE format('ALTER FUNCTION understudy_policy_changed() SET search_path = %I, pg_temp',
        current_schema());
END $$;
CREATE TRIGGER understudy_changed AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON nas
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_policy_changed();
CREATE TRIGGER understudy_changed AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON radcheck
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_policy_changed();
CREATE TRIGGER understudy_changed AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON radreply
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_policy_changed();
CREATE TRIGGER understudy_changed AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON radusergroup
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_policy_changed();
CREATE TRIGGER understudy_changed AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON radgroupcheck
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_policy_changed();
CREATE TRIGGER understudy_changed AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON radgroupreply
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_policy_changed();

-- How far each server's journal is in here: it goes back with the data if those go back.
CREATE TABLE understudy_journal (
    id text PRIMARY KEY,
    node text NOT NULL,
    position bigint NOT NULL
);
