-- Password changes by chat users that are not in the audit log yet.
CREATE TABLE understudy_presence_password_change (
    id text PRIMARY KEY,
    name text COLLATE "C" NOT NULL,
    address text NOT NULL,
    changed timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ON understudy_presence_password_change (name);
