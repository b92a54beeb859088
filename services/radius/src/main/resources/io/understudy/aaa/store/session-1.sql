-- The source of a session's latest record. Behind NAT it differs from nasipaddress.
ALTER TABLE radacct ADD COLUMN IF NOT EXISTS clientaddress inet;

-- A SessionState for each open session, with its first record and its latest request.
CREATE TABLE IF NOT EXISTS understudy_session_state (
    session bigint PRIMARY KEY,
    packet bytea,
    admitted boolean NOT NULL,
    quotas text NOT NULL,
    granted text NOT NULL,
    requested text NOT NULL,
    action text NOT NULL,
    failures integer NOT NULL,
    session_order bigint
);
CREATE INDEX IF NOT EXISTS understudy_session_state_pending ON understudy_session_state (session)
    WHERE action <> 'NONE';

-- A site that had sessions before this schema must choose radius.session-enforcement.
CREATE TABLE IF NOT EXISTS understudy_session_site AS SELECT EXISTS (SELECT FROM radacct) AS upgraded;

-- A top-up of one quota. The row with an empty attribute is the user's last renewal.
CREATE TABLE IF NOT EXISTS understudy_quota_credit (
    username text NOT NULL,
    attribute text NOT NULL,
    amount bigint NOT NULL,
    made timestamptz NOT NULL
);
CREATE INDEX IF NOT EXISTS understudy_quota_credit_by_user ON understudy_quota_credit (username);

-- The counters of a session that was open at its user's renewal.
CREATE TABLE IF NOT EXISTS understudy_quota_base (
    session bigint PRIMARY KEY,
    input bigint NOT NULL,
    output bigint NOT NULL
);
