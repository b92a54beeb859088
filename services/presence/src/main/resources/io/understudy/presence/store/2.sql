-- The contacts that saw a user who is removed. The roster goes with the user, and the server that
-- ends the user's sessions still has to tell them.
CREATE TABLE understudy_presence_parted (
    name text COLLATE "C" NOT NULL,
    contact text NOT NULL,
    removed timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ON understudy_presence_parted (name);
