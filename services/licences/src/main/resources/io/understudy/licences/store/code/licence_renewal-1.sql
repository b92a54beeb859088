ALTER TABLE understudy_licence_code
    ADD COLUMN renewal boolean NOT NULL DEFAULT false,
    -- Of a used renewal code: the grants that it replaced, negated, and those that it gave.
    ADD COLUMN renewed_grants text NOT NULL DEFAULT '';
