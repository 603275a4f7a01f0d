-- Short-lived values that a secret token gives access to: sign-ins, messages waiting for signatures, and planned groups.
CREATE TABLE tokens (
    -- The SHA-256 of the token, in hex.
    id TEXT PRIMARY KEY,
    -- The type of `body`.
    kind TEXT NOT NULL,
    -- Rows with the same quota share a limit on their total size.
    quota TEXT NOT NULL,
    -- JSON.
    body TEXT NOT NULL,
    -- The size that counts towards the quota.
    bytes INTEGER NOT NULL,
    -- A hash of the client's address, under a key that is never stored.
    client INTEGER NOT NULL,
    -- In Unix seconds.
    started_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL
) STRICT;
CREATE INDEX tokens_by_client ON tokens (quota, client, started_at, bytes);

INSERT INTO tokens
    SELECT id, 'session', iif(is_account, 'account', 'session'), body, 2048, client, started_at, started_at + 3600 FROM sessions;
DROP TABLE sessions;
