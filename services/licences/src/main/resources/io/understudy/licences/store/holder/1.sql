ALTER TABLE understudy_licence_person
    -- The permanent ID of the account, token or external user. Null until its first use if an
    -- older server wrote the row, or if the user is external.
    ADD COLUMN holder text,
    -- Without a holder, the role is not for an account or token that was created after this.
    ADD COLUMN granted timestamptz NOT NULL DEFAULT now();
