-- "disabled" is set by an administrator, "suspended" by the synchronisation with the directory.
-- "contact_groups" are separated by commas; a user who is inserted with NULL gets the default.
ALTER TABLE understudy_presence_user
    ADD COLUMN disabled boolean NOT NULL DEFAULT false,
    ADD COLUMN suspended boolean NOT NULL DEFAULT false,
    ADD COLUMN contact_groups text;
ALTER TABLE understudy_presence_setting ADD COLUMN default_contact_group text NOT NULL DEFAULT '';

CREATE VIEW understudy_presence_member AS
    SELECT name, contact_group, NOT (disabled OR suspended) AS enabled
    FROM understudy_presence_user, unnest(string_to_array(contact_groups, ',')) contact_group
    WHERE contact_groups <> '';

-- The limit is PresenceTables.MAX_GROUP_MEMBERS.
CREATE FUNCTION understudy_presence_added() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    chosen text := (SELECT default_contact_group FROM understudy_presence_setting);
BEGIN
    UPDATE understudy_presence_user SET contact_groups = chosen WHERE chosen <> '' AND name IN (
        SELECT name FROM added WHERE contact_groups IS NULL ORDER BY made
        LIMIT greatest(0, 300 - (SELECT count(*) FROM understudy_presence_member WHERE contact_group = chosen)));
    UPDATE understudy_presence_setting SET revision = revision + 1
        WHERE EXISTS (SELECT FROM added WHERE contact_groups <> '');
    RETURN NULL;
END $$;
CREATE TRIGGER added AFTER INSERT ON understudy_presence_user REFERENCING NEW TABLE AS added
    FOR EACH STATEMENT EXECUTE FUNCTION understudy_presence_added();
