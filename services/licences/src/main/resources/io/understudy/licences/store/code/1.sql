-- The licences that were issued for codes. Their files are signed again for each download.
CREATE TABLE understudy_licence_issued (
    id bigserial PRIMARY KEY,
    licence text NOT NULL UNIQUE,
    -- The fingerprint of the licence server that signed the host file.
    recipient text NOT NULL,
    product text NOT NULL,
    node text NOT NULL,
    host text NOT NULL,
    end_user text NOT NULL,
    -- The JSON of the latest host file.
    request text NOT NULL,
    -- The IDs that it had on the node's former hosts.
    replaces text[] NOT NULL,
    UNIQUE (recipient, host, product)
);
CREATE TABLE understudy_licence_code (
    id bigserial PRIMARY KEY,
    code text NOT NULL UNIQUE,
    product text NOT NULL,
    quantity integer NOT NULL CHECK (quantity > 0),
    -- Null: perpetual.
    months integer CHECK (months > 0),
    note text NOT NULL,
    creator text NOT NULL,
    created timestamptz NOT NULL,
    revoked boolean NOT NULL,
    -- These three are set when it is used.
    issued bigint REFERENCES understudy_licence_issued,
    used timestamptz,
    ends date,
    CHECK (NOT revoked OR issued IS NULL)
);
CREATE INDEX understudy_licence_code_of ON understudy_licence_code (issued);

-- As LicenceGrant formats them; empty for a licence without a quantity.
ALTER TABLE understudy_licence_activation ADD COLUMN grants text NOT NULL DEFAULT '';
