-- No foreign keys, so that a site's scripts can still truncate or replace FreeRADIUS's tables.

-- The last counters that a session reported on a day. A later period counts only what follows.
CREATE TABLE IF NOT EXISTS understudy_quota_mark (
    session bigint NOT NULL,
    day timestamptz NOT NULL,
    input bigint NOT NULL,
    output bigint NOT NULL,
    PRIMARY KEY (session, day)
);

-- What was last done to an open session because of a quota.
CREATE TABLE IF NOT EXISTS understudy_quota_action (
    session bigint PRIMARY KEY,
    action text NOT NULL,
    session_order bigint NOT NULL
);

CREATE TABLE IF NOT EXISTS understudy_voucher_batch (
    id bigserial PRIMARY KEY,
    plan text NOT NULL,
    title text,
    size integer NOT NULL,
    expires timestamptz,
    created timestamptz NOT NULL,
    creator text NOT NULL
);

-- A voucher is a user. Its code is the row of radcheck with the ID in code_row.
CREATE TABLE IF NOT EXISTS understudy_voucher (
    username text PRIMARY KEY,
    batch bigint NOT NULL REFERENCES understudy_voucher_batch ON DELETE CASCADE,
    code_row bigint NOT NULL
);
CREATE INDEX IF NOT EXISTS understudy_voucher_by_batch ON understudy_voucher (batch);
