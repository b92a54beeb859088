-- Places of users whose sessions are limited, from the login until the session begins.
CREATE TABLE understudy_place (
    username text NOT NULL,
    device text NOT NULL,
    port text NOT NULL,
    station text NOT NULL,
    since timestamptz NOT NULL
);
CREATE INDEX understudy_place_by_user ON understudy_place (username, since);
CREATE INDEX radacct_open_by_person ON radacct (understudy_person(username))
    WHERE acctstoptime IS NULL;

-- What people want of a session; the server that its device listens to carries it out.
CREATE TABLE understudy_session_order (
    id bigserial PRIMARY KEY,
    made timestamptz NOT NULL DEFAULT now(),
    maker text NOT NULL,
    session bigint NOT NULL,
    change text,
    taken timestamptz,
    node text,
    ended timestamptz,
    outcome text,
    cause integer,
    answer text
);
CREATE INDEX understudy_session_order_open ON understudy_session_order (id) WHERE outcome IS NULL;
ALTER TABLE nas ADD COLUMN IF NOT EXISTS changeport integer;

-- What administrators have typed on devices.
CREATE TABLE understudy_command (
    id bigserial PRIMARY KEY,
    at timestamptz NOT NULL,
    username text NOT NULL,
    device text NOT NULL,
    address inet,
    port text NOT NULL,
    station text NOT NULL,
    level integer,
    kind text NOT NULL,
    command text NOT NULL,
    node text NOT NULL
);
CREATE INDEX understudy_command_by_time ON understudy_command (at);
CREATE INDEX understudy_command_by_user ON understudy_command (username, at);
