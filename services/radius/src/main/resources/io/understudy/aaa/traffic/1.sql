-- No foreign key, so that a site's scripts can still truncate or replace the table nas.
CREATE TABLE IF NOT EXISTS understudy_nas_activity (
    nas bigint PRIMARY KEY,
    success timestamptz,
    failure timestamptz,
    cause text,
    sender text
);
