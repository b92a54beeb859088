-- The homes, as the group file has them; a node that serves one writes them here.
CREATE TABLE understudy_presence_home (
    name text PRIMARY KEY,
    node text NOT NULL,
    address text NOT NULL,
    place integer NOT NULL
);

-- One row. Servers read their sessions' users anew when "revision" has changed.
CREATE TABLE understudy_presence_setting (
    one boolean PRIMARY KEY DEFAULT true CHECK (one),
    assignment text NOT NULL DEFAULT 'NONE',
    relogin_least bigint NOT NULL DEFAULT 0,
    relogin_most bigint NOT NULL DEFAULT 0,
    dual boolean NOT NULL DEFAULT true,
    sent_home bigint NOT NULL DEFAULT 0,
    revision bigint NOT NULL DEFAULT 0
);
INSERT INTO understudy_presence_setting DEFAULT VALUES;

-- "scram" is ITERATIONS:SALT:STORED KEY:SERVER KEY; empty for a user of the site's directory.
-- "pinned": an operator chose the home, so keeping the homes even leaves it.
CREATE TABLE understudy_presence_user (
    name text COLLATE "C" PRIMARY KEY,
    scram text NOT NULL DEFAULT '',
    home text NOT NULL DEFAULT '',
    pinned boolean NOT NULL DEFAULT false,
    made bigserial
);
CREATE INDEX ON understudy_presence_user (home, made);

CREATE FUNCTION understudy_presence_revise() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM former) THEN
        UPDATE understudy_presence_setting SET revision = revision + 1;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER changed AFTER UPDATE ON understudy_presence_user REFERENCING OLD TABLE AS former
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_presence_revise();
CREATE TRIGGER removed AFTER DELETE ON understudy_presence_user REFERENCING OLD TABLE AS former
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_presence_revise();

-- A presence server's report, and the operators' wishes for it.
CREATE TABLE understudy_presence_server (
    node text PRIMARY KEY,
    seen timestamptz NOT NULL,
    report text NOT NULL,
    drained boolean NOT NULL DEFAULT false,
    upgrades_asked bigint NOT NULL DEFAULT 0,
    upgrades_done bigint NOT NULL DEFAULT 0,
    upgrade_trouble text NOT NULL DEFAULT ''
);

-- A message is here from before its sender is acknowledged until its recipient has acknowledged
-- it. "stream" and "number" say as which stanza of which stream it went out last. Its row stays
-- for an hour without the text, so that a repetition is known.
CREATE TABLE understudy_presence_mail (
    id bigserial PRIMARY KEY,
    mark text NOT NULL UNIQUE,
    recipient text COLLATE "C" NOT NULL REFERENCES understudy_presence_user ON DELETE CASCADE,
    resource text NOT NULL,
    stanza text NOT NULL,
    digest text NOT NULL,
    came_by text NOT NULL,
    posted timestamptz NOT NULL DEFAULT now(),
    stream text,
    number bigint,
    delivered timestamptz
);
CREATE INDEX ON understudy_presence_mail (recipient, delivered, id);
CREATE INDEX ON understudy_presence_mail (digest);
CREATE INDEX ON understudy_presence_mail (posted) WHERE stream IS NULL;
CREATE INDEX ON understudy_presence_mail (delivered) WHERE delivered IS NOT NULL;

-- Keeps a message; answers kept, full or unknown. A server that asks again has the same mark. A
-- client that asks again has the same digest on another stream, whose server may still be at it.
-- Either repetition writes, so that its commit waits for the standby as the first one did.
CREATE FUNCTION understudy_presence_post(
    its_mark text, its_recipient text, its_resource text, its_stanza text, its_digest text,
    its_stream text, may_repeat boolean, most integer) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(33, hashtext(its_digest));
    UPDATE understudy_presence_mail SET came_by = came_by WHERE mark = its_mark;
    IF NOT FOUND AND may_repeat THEN
        UPDATE understudy_presence_mail SET came_by = came_by WHERE id = (
            SELECT min(id) FROM understudy_presence_mail
            WHERE digest = its_digest AND came_by <> its_stream);
    END IF;
    IF FOUND THEN
        RETURN 'kept';
    ELSIF NOT EXISTS (SELECT FROM understudy_presence_user WHERE name = its_recipient) THEN
        RETURN 'unknown';
    ELSIF (SELECT count(*) FROM understudy_presence_mail
            WHERE recipient = its_recipient AND delivered IS NULL) >= most THEN
        RETURN 'full';
    END IF;
    INSERT INTO understudy_presence_mail (mark, recipient, resource, stanza, digest, came_by)
        VALUES (its_mark, its_recipient, its_resource, its_stanza, its_digest, its_stream);
    RETURN 'kept';
END $$;

-- Gives a session the oldest message that no living stream has and that is not meant for another
-- session of its user. Asked again for the same number, it gives the same message.
CREATE FUNCTION understudy_presence_take(
    its_user text, its_stream text, its_number bigint, living text[], elsewhere text[])
    RETURNS TABLE (taken bigint, body text, millis bigint, more boolean) LANGUAGE plpgsql AS $$
DECLARE
    waiting bigint[];
BEGIN
    waiting := ARRAY(
        SELECT id FROM understudy_presence_mail
        WHERE recipient = its_user AND delivered IS NULL
            AND (stream = its_stream AND number = its_number
                OR (stream IS NULL OR stream <> ALL (living)) AND resource <> ALL (elsewhere))
        ORDER BY (stream = its_stream) IS NOT TRUE, id LIMIT 2 FOR UPDATE);
    IF cardinality(waiting) > 0 THEN
        RETURN QUERY UPDATE understudy_presence_mail SET stream = its_stream, number = its_number
            WHERE id = waiting[1]
            RETURNING id, stanza, (extract(epoch FROM posted) * 1000)::bigint,
                cardinality(waiting) > 1;
    END IF;
END $$;

-- A client has handled so many stanzas of a stream. Where that stream is over, what went out later
-- waits again.
CREATE FUNCTION understudy_presence_settle(
    its_user text, its_stream text, handled bigint, is_over boolean)
    RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    UPDATE understudy_presence_mail SET delivered = now(), stanza = ''
        WHERE recipient = its_user AND delivered IS NULL AND stream = its_stream
            AND number <= handled;
    IF is_over THEN
        UPDATE understudy_presence_mail SET stream = NULL, number = NULL
            WHERE recipient = its_user AND delivered IS NULL AND stream = its_stream;
    END IF;
END $$;

-- Gives a user of the site's directory a row, at the home with the fewest users; answers the home.
CREATE FUNCTION understudy_presence_enrol(its_name text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
    IF NOT EXISTS (SELECT FROM understudy_presence_user WHERE name = its_name) THEN
        PERFORM FROM understudy_presence_setting FOR UPDATE;
        INSERT INTO understudy_presence_user (name, home) VALUES (its_name, coalesce((
            SELECT h.name FROM understudy_presence_home h, understudy_presence_setting s
            WHERE s.assignment <> 'NONE'
            ORDER BY (SELECT count(*) FROM understudy_presence_user u WHERE u.home = h.name), h.place
            LIMIT 1), '')) ON CONFLICT DO NOTHING;
    END IF;
    RETURN (SELECT home FROM understudy_presence_user WHERE name = its_name);
END $$;

CREATE TABLE understudy_presence_import (
    id bigserial PRIMARY KEY,
    kind text NOT NULL,
    made timestamptz NOT NULL DEFAULT now(),
    maker text NOT NULL,
    undone timestamptz,
    remained integer NOT NULL DEFAULT 0
);
CREATE TABLE understudy_presence_import_row (
    import bigint NOT NULL REFERENCES understudy_presence_import ON DELETE CASCADE,
    name text NOT NULL,
    former text,
    later text NOT NULL,
    PRIMARY KEY (import, name)
);
