-- Keys, the name, the centre: each one JSON.
CREATE TABLE understudy_licence_setting (
    name text PRIMARY KEY,
    value text NOT NULL
);

-- The licence servers whose centre this one is.
CREATE TABLE understudy_licence_site (
    id bigserial PRIMARY KEY,
    name text NOT NULL UNIQUE,
    -- SHA-256 of the secret in its invitation.
    secret text NOT NULL UNIQUE,
    -- The fingerprint of its key, from its first request on.
    key text UNIQUE,
    number bigint NOT NULL DEFAULT 0,
    url text NOT NULL DEFAULT '',
    -- The name by which it called last.
    called text NOT NULL DEFAULT '',
    seen timestamptz
);

CREATE TABLE understudy_licence_account (
    id bigserial PRIMARY KEY,
    -- Null: its products register here.
    site bigint REFERENCES understudy_licence_site ON DELETE CASCADE,
    name text NOT NULL CHECK (octet_length(name) BETWEEN 1 AND 253),
    note text NOT NULL DEFAULT '' CHECK (octet_length(note) <= 500),
    closed boolean NOT NULL DEFAULT false,
    -- The number of the first request that had it as it is; null after a change.
    told bigint,
    -- When site and centre last had the same; null after a change.
    synchronised timestamptz,
    -- When the centre issued its entitlements, by the centre's clock.
    entitled timestamptz
);
CREATE UNIQUE INDEX understudy_licence_account_name
    ON understudy_licence_account (coalesce(site, 0), name);
CREATE TABLE understudy_licence_person (
    account bigint NOT NULL REFERENCES understudy_licence_account ON DELETE CASCADE,
    person text NOT NULL,
    role text NOT NULL,
    PRIMARY KEY (account, person)
);
CREATE TABLE understudy_licence_entitlement (
    name text PRIMARY KEY,
    account bigint NOT NULL REFERENCES understudy_licence_account,
    product text NOT NULL,
    count integer NOT NULL CHECK (count > 0),
    begins date,
    ends date,
    features text[] NOT NULL,
    central boolean NOT NULL
);
CREATE INDEX understudy_licence_entitlement_of ON understudy_licence_entitlement (account, product);
CREATE TABLE understudy_licence_token (
    id bigserial PRIMARY KEY,
    account bigint NOT NULL REFERENCES understudy_licence_account,
    hash text NOT NULL UNIQUE,
    product text NOT NULL,
    note text NOT NULL,
    ends timestamptz NOT NULL,
    most integer NOT NULL,
    used integer NOT NULL DEFAULT 0,
    revoked boolean NOT NULL DEFAULT false,
    maker text NOT NULL
);
CREATE INDEX understudy_licence_token_of ON understudy_licence_token (account);

-- A row stays when its product has left, so that a late repetition cannot bring it back.
CREATE TABLE understudy_licence_registration (
    identity text PRIMARY KEY,
    secret text NOT NULL,
    account bigint NOT NULL REFERENCES understudy_licence_account,
    product text NOT NULL,
    host text NOT NULL,
    version text NOT NULL,
    state text NOT NULL DEFAULT 'ACTIVE',
    registered timestamptz NOT NULL,
    seen timestamptz NOT NULL,
    called text NOT NULL,
    clock_off bigint NOT NULL,
    -- Of the newest report.
    number bigint NOT NULL DEFAULT 0,
    used integer NOT NULL DEFAULT 0,
    reports bigint NOT NULL DEFAULT 0,
    -- When a second product last spoke with this identity, and what it called its host.
    cloned timestamptz,
    clone text NOT NULL DEFAULT ''
);
CREATE INDEX understudy_licence_registration_of ON understudy_licence_registration (account);
-- The last reports: a repetition has the same mark, a clone's report another.
CREATE TABLE understudy_licence_report (
    identity text NOT NULL REFERENCES understudy_licence_registration,
    number bigint NOT NULL,
    mark text NOT NULL,
    PRIMARY KEY (identity, number)
);
-- Sums, changed in the transaction of each registration: no report has to add up all others.
CREATE TABLE understudy_licence_usage (
    account bigint NOT NULL REFERENCES understudy_licence_account ON DELETE CASCADE,
    product text NOT NULL,
    registered bigint NOT NULL,
    used bigint NOT NULL,
    reports bigint NOT NULL,
    over_since timestamptz,
    PRIMARY KEY (account, product)
);

CREATE TABLE understudy_licence_host (
    node text PRIMARY KEY,
    id text NOT NULL,
    class text NOT NULL
);
CREATE TABLE understudy_licence_activation (
    id bigserial PRIMARY KEY,
    node text NOT NULL,
    role text NOT NULL,
    -- The host that the node had at the activation.
    host text NOT NULL,
    licence text NOT NULL,
    product text NOT NULL,
    main_host text NOT NULL,
    main_class text NOT NULL,
    ends date,
    UNIQUE (licence, role)
);
CREATE TABLE understudy_licence_class (
    name text PRIMARY KEY,
    backs text[] NOT NULL,
    backs_two text[] NOT NULL
);

CREATE TABLE understudy_licence_import (
    id bigserial PRIMARY KEY,
    kind text NOT NULL,
    made timestamptz NOT NULL DEFAULT now(),
    maker text NOT NULL,
    undone timestamptz,
    remained integer NOT NULL DEFAULT 0
);
CREATE TABLE understudy_licence_import_row (
    import bigint NOT NULL REFERENCES understudy_licence_import ON DELETE CASCADE,
    name text NOT NULL,
    former text,
    later text NOT NULL,
    PRIMARY KEY (import, name)
);
