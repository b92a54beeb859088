-- A token counts while its user has the check row TOTP-Required. The last four columns are an OtpState.
CREATE TABLE understudy_totp (
    id bigserial PRIMARY KEY,
    username text NOT NULL UNIQUE,
    secret text NOT NULL,
    enrolled timestamptz NOT NULL,
    last_step bigint NOT NULL DEFAULT 0,
    used_recovery_codes integer NOT NULL DEFAULT 0,
    failures integer NOT NULL DEFAULT 0,
    failed_at bigint NOT NULL DEFAULT 0
);

-- The requests that have just changed a token, so that a retransmission to either node gets the same result.
CREATE TABLE understudy_totp_request (
    token bigint NOT NULL REFERENCES understudy_totp ON DELETE CASCADE,
    digest text NOT NULL,
    result text NOT NULL,
    received timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (token, digest)
);
