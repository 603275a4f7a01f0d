-- The tokens that members create for scripts.
CREATE TABLE api_tokens (
    -- The SHA-256 of the secret, in hexadecimal.
    hash TEXT PRIMARY KEY,
    -- The key that created the token, and for which it acts.
    wallet TEXT NOT NULL,
    -- The only group that the token covers.
    grp TEXT NOT NULL,
    -- JSON: the member's own seat, and then each partner's seat on the way up to `grp`.
    seats TEXT NOT NULL,
    -- The member's own label.
    name TEXT NOT NULL,
    can_write BIGINT NOT NULL,
    -- The latest block when the token was created.
    height BIGINT NOT NULL,
    -- In Unix seconds.
    created_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL
);
CREATE INDEX api_tokens_by_wallet ON api_tokens (wallet);
