-- Sign-ins. Tokens are signed and never stored. Times are Unix seconds.
CREATE TABLE sessions (
    -- The SHA-256 of the challenge's nonce, so that a challenge works only once.
    id TEXT PRIMARY KEY,
    wallet TEXT NOT NULL,
    -- Empty unless the member chose a cooperative.
    cooperative TEXT NOT NULL,
    -- The generation of the only valid refresh token. NULL once the session is revoked.
    generation BIGINT,
    expires BIGINT NOT NULL
);
CREATE INDEX sessions_by_wallet ON sessions (wallet, expires);
CREATE INDEX revoked_sessions ON sessions (id) WHERE generation IS NULL;

-- The Ed25519 public key of each server process, in hex. Private keys are never stored.
CREATE TABLE public_keys (
    id BIGINT PRIMARY KEY,
    public_key TEXT NOT NULL,
    expires BIGINT NOT NULL
);

-- No row belongs to a cooperative, so these tables need no row-level security.
GRANT SELECT, INSERT, UPDATE, DELETE ON sessions, public_keys TO folkmoot_identity;
