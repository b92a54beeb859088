-- Devices that are to be alike. The settings are sealed: keys and secrets are among them.
CREATE TABLE understudy_device_group (
    name text PRIMARY KEY,
    note text,
    settings text NOT NULL
);

CREATE TABLE understudy_device (
    id bigserial PRIMARY KEY,
    address text NOT NULL,
    port integer,
    name text NOT NULL,
    kind text NOT NULL DEFAULT '',
    groupname text NOT NULL DEFAULT '',
    note text,
    key text,
    hostkey text NOT NULL DEFAULT '',
    -- Its own words about itself.
    version text NOT NULL DEFAULT '',
    says text NOT NULL DEFAULT '',
    -- The last comparison with its group's settings.
    state text NOT NULL DEFAULT 'UNCHECKED',
    comparison text
);
-- Behind a translated address devices are told apart by their ports.
CREATE UNIQUE INDEX understudy_device_by_address ON understudy_device (address, coalesce(port, 0));
CREATE INDEX understudy_device_by_group ON understudy_device (groupname);

-- The services that look after devices, one on each node.
CREATE TABLE understudy_device_node (
    node text PRIMARY KEY,
    addresses text[] NOT NULL,
    seen timestamptz NOT NULL
);
CREATE TABLE understudy_device_reach (
    device bigint NOT NULL REFERENCES understudy_device ON DELETE CASCADE,
    node text NOT NULL,
    since timestamptz NOT NULL,
    reached boolean NOT NULL,
    why text NOT NULL,
    PRIMARY KEY (device, node)
);

-- Checks, pushes and what undoes them, each with its devices.
CREATE TABLE understudy_device_job (
    id bigserial PRIMARY KEY,
    kind text NOT NULL,
    groupname text NOT NULL,
    maker text NOT NULL,
    made timestamptz NOT NULL,
    ended timestamptz,
    node text,
    stopped boolean NOT NULL DEFAULT false,
    undoes bigint REFERENCES understudy_device_job ON DELETE SET NULL,
    -- The settings of the group when it was ordered, sealed.
    settings text
);
CREATE INDEX understudy_device_job_open ON understudy_device_job (id) WHERE ended IS NULL;
CREATE TABLE understudy_device_work (
    job bigint NOT NULL REFERENCES understudy_device_job ON DELETE CASCADE,
    device bigint NOT NULL REFERENCES understudy_device ON DELETE CASCADE,
    state text NOT NULL DEFAULT 'WAITING',
    step text NOT NULL DEFAULT '',
    -- Facts that were changed, commands without secrets, trouble.
    changed text,
    sent text,
    trouble text,
    -- The ways back, sealed, in the order of the changes.
    ways text[] NOT NULL DEFAULT '{}',
    PRIMARY KEY (job, device)
);
-- A device that is removed takes its work with it.
CREATE INDEX understudy_device_work_by_device ON understudy_device_work (device);

CREATE TABLE understudy_device_import (
    id bigserial PRIMARY KEY,
    kind text NOT NULL,
    made timestamptz NOT NULL DEFAULT now(),
    maker text NOT NULL,
    undone timestamptz,
    remained integer NOT NULL DEFAULT 0
);
CREATE TABLE understudy_device_import_row (
    import bigint NOT NULL REFERENCES understudy_device_import ON DELETE CASCADE,
    name text NOT NULL,
    former text,
    later text NOT NULL,
    PRIMARY KEY (import, name)
);
