-- A keyed hash of the last wrong code, and the CHAP or MS-CHAP responses that matched no code.
ALTER TABLE understudy_totp
    ADD COLUMN IF NOT EXISTS last_wrong text NOT NULL DEFAULT '',
    ADD COLUMN IF NOT EXISTS mismatches integer NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS mismatched_at bigint NOT NULL DEFAULT 0;
