-- Delivery to several devices, the message archive and group chat. The functions and columns of
-- version 2 remain, because the other node still uses them during a rolling upgrade.

-- A mailbox row now counts as delivered once any device has acknowledged it.
ALTER TABLE understudy_presence_mail ADD COLUMN stanza_id bigint;

-- One row for each stream that is to get a message. "kind" is original, or received or sent for a
-- carbon copy. "number" is its position in the stream, and null until it is sent.
CREATE TABLE understudy_presence_copy (
    mail bigint NOT NULL REFERENCES understudy_presence_mail ON DELETE CASCADE,
    stream text NOT NULL,
    recipient text COLLATE "C" NOT NULL,
    kind text NOT NULL,
    number bigint,
    acknowledged boolean NOT NULL DEFAULT false,
    PRIMARY KEY (mail, stream)
);
CREATE INDEX ON understudy_presence_copy (recipient, stream, mail) WHERE NOT acknowledged;

-- Recently accepted messages, kept to recognise repetitions. "digest" is null if the client cannot
-- repeat the message.
CREATE TABLE understudy_presence_receipt (
    mark text PRIMARY KEY,
    digest text,
    stream text NOT NULL,
    created timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ON understudy_presence_receipt (digest) WHERE digest IS NOT NULL;
CREATE INDEX ON understudy_presence_receipt (stream) WHERE digest IS NOT NULL;
CREATE INDEX ON understudy_presence_receipt (created);

-- Recent roster changes. A server reads those of the other one while the link is down.
CREATE TABLE understudy_presence_roster_change (
    id bigserial PRIMARY KEY,
    name text NOT NULL,
    contact text NOT NULL,
    server text NOT NULL,
    created timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ON understudy_presence_roster_change (created);

-- Removed users whose room affiliations are still to be revoked.
CREATE TABLE understudy_presence_removal (
    id bigserial PRIMARY KEY,
    name text COLLATE "C" NOT NULL
);
CREATE INDEX ON understudy_presence_removal (name);

-- Returns whether a message was accepted before. A server that retries has the same mark. A client
-- that retries has the same digest on another stream. Both cases write, so that the commit waits
-- for the standby as the first one did.
CREATE FUNCTION understudy_presence_is_repeated(
    its_mark text, its_digest text, its_stream text, within interval)
    RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    UPDATE understudy_presence_receipt SET stream = stream WHERE mark = its_mark;
    IF FOUND THEN
        RETURN true;
    END IF;
    UPDATE understudy_presence_receipt SET digest = NULL WHERE mark = (
        SELECT mark FROM understudy_presence_receipt
        WHERE digest = its_digest AND stream <> its_stream AND created > now() - within
        ORDER BY created LIMIT 1);
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    INSERT INTO understudy_presence_receipt VALUES (its_mark, its_digest, its_stream);
    RETURN true;
END $$;

-- Locks archives until the commit. Their IDs then become visible in ascending order, so a client
-- that asks for everything after an ID misses nothing.
CREATE FUNCTION understudy_presence_lock_archives(owners text[]) RETURNS void LANGUAGE sql AS $$
    SELECT pg_advisory_xact_lock(34, key)
    FROM (SELECT DISTINCT hashtext(owner) AS key FROM unnest(owners) owner ORDER BY 1) keys
$$;

-- Returns the newest ID in an archive, or 0.
CREATE FUNCTION understudy_presence_latest(owner text) RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN
    RETURN (SELECT coalesce(max(timestamp), 0) FROM archive WHERE username = owner);
END $$;

-- ejabberd's archive IDs are microseconds. They ascend even if the other node's clock is behind.
CREATE FUNCTION understudy_presence_id_after(latest bigint) RETURNS bigint LANGUAGE sql AS $$
    SELECT greatest(latest + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint)
$$;

-- Stores a message in the mailbox and in both archives, with a copy for each of "streams". Returns
-- stored, push (stored, and the recipient has registered for notifications), full or unknown.
-- "sender" is empty for a message from a room.
CREATE FUNCTION understudy_presence_send(
    its_mark text, its_digest text, its_stream text, within interval,
    sender text, from_jid text, its_recipient text, to_jid text, its_stanza text, archived boolean,
    streams text[], kinds text[], most integer) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
    new_id bigint;
    incoming bigint;
    outgoing bigint;
BEGIN
    PERFORM understudy_presence_lock_archives(ARRAY[sender, its_recipient]);
    IF NOT understudy_presence_is_repeated(its_mark, its_digest, its_stream, within) THEN
        IF NOT EXISTS (SELECT FROM understudy_presence_user WHERE name = its_recipient) THEN
            RETURN 'unknown';
        ELSIF (SELECT count(*) FROM understudy_presence_mail
                WHERE recipient = its_recipient AND delivered IS NULL) >= most THEN
            RETURN 'full';
        END IF;
        INSERT INTO understudy_presence_receipt VALUES (its_mark, its_digest, its_stream);
        new_id := understudy_presence_id_after(greatest(
            understudy_presence_latest(sender), understudy_presence_latest(its_recipient)));
        INSERT INTO archive (username, timestamp, peer, bare_peer, xml, kind, nick)
            SELECT DISTINCT ON (owner) owner, new_id, peer, split_part(peer, '/', 1), its_stanza,
                'chat', ''
            FROM (VALUES (its_recipient, from_jid), (sender, to_jid)) side (owner, peer)
            WHERE archived;
        INSERT INTO understudy_presence_mail
                (mark, recipient, resource, stanza, digest, came_by, stanza_id)
            VALUES (its_mark, its_recipient, '', its_stanza, '', its_stream, new_id)
            RETURNING id INTO incoming;
        IF 'sent' = ANY (kinds) THEN
            INSERT INTO understudy_presence_mail
                    (mark, recipient, resource, stanza, digest, came_by, stanza_id, delivered)
                VALUES (its_mark || ' sent', sender, '', its_stanza, '', its_stream, new_id, now())
                RETURNING id INTO outgoing;
        END IF;
        INSERT INTO understudy_presence_copy (mail, stream, recipient, kind)
            SELECT CASE kind WHEN 'sent' THEN outgoing ELSE incoming END, stream,
                CASE kind WHEN 'sent' THEN sender ELSE its_recipient END, kind
            FROM unnest(streams, kinds) target (stream, kind) ON CONFLICT DO NOTHING;
    END IF;
    RETURN CASE WHEN EXISTS (SELECT FROM push_session WHERE username = its_recipient)
        THEN 'push' ELSE 'stored' END;
END $$;

-- Stores a message in a room's archive. Returns the ID before it and its own; nothing for a
-- repetition.
CREATE FUNCTION understudy_presence_send_to_room(
    its_mark text, its_digest text, its_stream text, within interval,
    room text, from_jid text, its_nick text, its_stanza text)
    RETURNS TABLE (previous bigint, new_id bigint) LANGUAGE plpgsql AS $$
BEGIN
    PERFORM understudy_presence_lock_archives(ARRAY[room]);
    IF NOT understudy_presence_is_repeated(its_mark, its_digest, its_stream, within) THEN
        INSERT INTO understudy_presence_receipt VALUES (its_mark, its_digest, its_stream);
        previous := understudy_presence_latest(room);
        new_id := understudy_presence_id_after(previous);
        INSERT INTO archive (username, timestamp, peer, bare_peer, xml, kind, nick) VALUES (
            room, new_id, from_jid, split_part(from_jid, '/', 1), its_stanza, 'groupchat', its_nick);
        RETURN NEXT;
    END IF;
END $$;

-- Returns a stream's next messages and numbers them from "first_number" on. A retry returns the
-- same ones. The stream inherits the copies of the device's "former" streams. If "adopts", it also
-- gets the undelivered messages that no "responsive" stream has.
CREATE FUNCTION understudy_presence_next(
    its_user text, its_stream text, first_number bigint, former text[], responsive text[],
    adopts boolean, most integer)
    RETURNS TABLE (its_id bigint, its_kind text, body text, millis bigint) LANGUAGE plpgsql AS $$
BEGIN
    IF cardinality(former) > 0 THEN
        WITH inherited AS (
            DELETE FROM understudy_presence_copy
            WHERE recipient = its_user AND stream = ANY (former) AND NOT acknowledged
            RETURNING mail, kind)
        INSERT INTO understudy_presence_copy (mail, stream, recipient, kind)
            SELECT mail, its_stream, its_user, kind FROM inherited ON CONFLICT DO NOTHING;
    END IF;
    IF adopts THEN
        INSERT INTO understudy_presence_copy (mail, stream, recipient, kind)
            SELECT m.id, its_stream, its_user, 'original' FROM understudy_presence_mail m
            WHERE m.recipient = its_user AND m.delivered IS NULL AND NOT EXISTS (
                SELECT FROM understudy_presence_copy c
                WHERE c.mail = m.id AND c.stream = ANY (responsive || its_stream))
            ON CONFLICT DO NOTHING;
    END IF;
    RETURN QUERY WITH batch AS (
        SELECT c.mail, first_number - 1 + row_number() OVER (ORDER BY c.mail) AS number
        FROM understudy_presence_copy c JOIN understudy_presence_mail m ON m.id = c.mail
        WHERE c.recipient = its_user AND c.stream = its_stream AND NOT c.acknowledged
            AND (c.number IS NULL OR c.number >= first_number) AND m.stanza <> ''
        ORDER BY c.mail LIMIT most
    ), numbered AS (
        UPDATE understudy_presence_copy c SET number = batch.number FROM batch
        WHERE c.mail = batch.mail AND c.stream = its_stream RETURNING c.mail, c.kind)
    SELECT m.stanza_id, numbered.kind, m.stanza, (extract(epoch FROM m.posted) * 1000)::bigint
    FROM numbered JOIN understudy_presence_mail m ON m.id = numbered.mail ORDER BY m.id;
END $$;

-- Records that a client has handled the first stanzas of a stream.
CREATE FUNCTION understudy_presence_acknowledge(its_user text, its_stream text, handled bigint)
    RETURNS void LANGUAGE sql AS $$
    WITH done AS (
        UPDATE understudy_presence_copy SET acknowledged = true
        WHERE recipient = its_user AND stream = its_stream AND NOT acknowledged
            AND number <= handled
        RETURNING mail)
    UPDATE understudy_presence_mail SET delivered = now()
        WHERE id IN (SELECT mail FROM done) AND delivered IS NULL
$$;
