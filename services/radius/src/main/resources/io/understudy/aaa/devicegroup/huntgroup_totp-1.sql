-- NULL leaves one-time codes to the user and the user's groups.
ALTER TABLE understudy_huntgroup ADD COLUMN IF NOT EXISTS totp text CHECK (totp IN ('required', 'exempt'));
