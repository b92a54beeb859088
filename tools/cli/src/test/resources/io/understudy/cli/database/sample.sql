-- One of each kind of object that the built-in dump supports, in an awkward order.
CREATE SCHEMA "Office 2";
CREATE EXTENSION citext;
CREATE TABLE "Office 2"."用户" (
    id bigint GENERATED ALWAYS AS IDENTITY (START WITH 100 INCREMENT BY 5) PRIMARY KEY WITH (fillfactor = 80),
    dropped int,
    "select" citext CONSTRAINT named_not_null NOT NULL UNIQUE DEFERRABLE,
    note text COLLATE "C" DEFAULT 'it''s; here',
    twice bigint GENERATED ALWAYS AS (id * 2) STORED,
    thrice bigint GENERATED ALWAYS AS (id * 3) VIRTUAL
) WITH (fillfactor = 70, toast.autovacuum_enabled = false);
ALTER TABLE "Office 2"."用户" DROP COLUMN dropped;
CREATE VIEW early AS SELECT 1 AS one;
CREATE TYPE mood AS ENUM ('ok', 'it''s bad');
ALTER TYPE mood ADD VALUE 'good' BEFORE 'ok';
CREATE FUNCTION positive(n int) RETURNS boolean LANGUAGE sql IMMUTABLE RETURN n > 0;
CREATE DOMAIN vlan AS int NOT NULL DEFAULT 1 CHECK (positive(VALUE));
CREATE TYPE pair AS (m mood, v int);
ALTER TABLE "Office 2"."用户" ADD COLUMN moods mood[], ADD COLUMN v vlan, ADD COLUMN p pair;
CREATE SEQUENCE ticket AS smallint CYCLE CACHE 1;
CREATE SEQUENCE restarted;
ALTER SEQUENCE restarted RESTART 77;
CREATE UNLOGGED TABLE event (
    id serial PRIMARY KEY,
    owner bigint REFERENCES "Office 2"."用户" ON DELETE CASCADE,
    number int DEFAULT nextval('ticket'),
    at timestamptz, span interval, ratio float8, raw bytea, doc jsonb, during int4range,
    EXCLUDE USING gist (during WITH &&)
);
CREATE TABLE no_columns ();
CREATE TABLE tuned (a int NOT NULL, "b c" text);
ALTER TABLE tuned ALTER a SET STATISTICS 500, ALTER a SET (n_distinct = -0.5),
    ALTER "b c" SET STORAGE EXTERNAL, ALTER "b c" SET COMPRESSION pglz;
CREATE UNIQUE INDEX tuned_a ON tuned (a);
CREATE INDEX tuned_lower ON tuned (lower("b c"));
ALTER INDEX tuned_lower ALTER COLUMN 1 SET STATISTICS 300;
ALTER TABLE tuned REPLICA IDENTITY USING INDEX tuned_a;
CREATE INDEX event_recent ON event (at DESC) WHERE ratio > 0;
ALTER TABLE event CLUSTER ON event_pkey;
ALTER TABLE event REPLICA IDENTITY FULL;
CREATE OR REPLACE VIEW early WITH (security_barrier) AS SELECT 1 AS one, id, at FROM event GROUP BY id;
CREATE FUNCTION latest() RETURNS SETOF event LANGUAGE sql
BEGIN ATOMIC
    SELECT CASE WHEN true THEN 1 END;
    SELECT * FROM event ORDER BY id DESC LIMIT 1;
END;
CREATE PROCEDURE nothing(INOUT n int) LANGUAGE plpgsql AS $$ BEGIN n := 1; END $$;
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
    NEW.ratio := NEW.ratio + 1; -- must not run again during a restore
    RETURN NEW;
END $body$;
CREATE TRIGGER stamp BEFORE INSERT ON event FOR EACH ROW EXECUTE FUNCTION stamp();
CREATE TRIGGER unused BEFORE UPDATE ON event FOR EACH ROW EXECUTE FUNCTION stamp();
ALTER TABLE event DISABLE TRIGGER unused;
INSERT INTO "Office 2"."用户" ("select", note, moods, p) VALUES
    ('张伟', E'tab\there\r\n\\.\nand \'more\';', '{good,"it''s bad"}', ('ok', 2)), ('Ann', NULL, NULL, NULL);
INSERT INTO event (owner, at, span, ratio, raw, doc, during) VALUES
    (100, '2027-01-02 03:04:05.678+08', '-1 day 2 hours', 0.1234567890123456, '\x00ff', '{"a?": [1]}', '[1,5)');
INSERT INTO no_columns DEFAULT VALUES;
ALTER TABLE event ADD CONSTRAINT small CHECK (ratio < 0) NOT VALID;
/* A comment /* inside */ a comment; */
COMMENT ON TABLE event IS E'What\nhappened';
COMMENT ON COLUMN "Office 2"."用户"."select" IS '登录名';
COMMENT ON FUNCTION positive(int) IS 'back\slash';
COMMENT ON CONSTRAINT small ON event IS 'new rows only';
COMMENT ON CONSTRAINT vlan_check ON DOMAIN vlan IS 'from 1';
COMMENT ON TRIGGER stamp ON event IS 'counts';
COMMENT ON TYPE pair IS 'two';
COMMENT ON SCHEMA "Office 2" IS 'second';
