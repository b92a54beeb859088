-- Behind a running backup this would hold up every reader of the log, so it gives up and is retried.
SET LOCAL lock_timeout = '1s';
-- For a rejected login, the rules that it reached, as JSON.
ALTER TABLE radpostauth ADD COLUMN IF NOT EXISTS explanation text;
