-- The permanent ID of the directory's entry, which a later person with the same name does not have.
-- Empty until the synchronisation has seen one; "gone" if the entry was deleted before that.
ALTER TABLE understudy_presence_user ADD COLUMN IF NOT EXISTS directory_id text NOT NULL DEFAULT '';

-- An administrator who enables a user confirms that the present entry is that user's.
CREATE FUNCTION understudy_presence_confirm() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN NEW.directory_id = ''; RETURN NEW; END $$;
CREATE TRIGGER understudy_presence_confirm BEFORE UPDATE ON understudy_presence_user
    FOR EACH ROW WHEN (OLD.disabled AND NOT NEW.disabled) EXECUTE FUNCTION understudy_presence_confirm();
