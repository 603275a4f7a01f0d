-- Sign-ins.
CREATE TABLE sessions (
    -- The SHA-256 of the cookie, in hex.
    id TEXT PRIMARY KEY,
    -- Whether the member signed in through the identity provider, and not with a wallet.
    is_account INTEGER NOT NULL,
    -- Who signed in, as JSON.
    body TEXT NOT NULL,
    -- A hash of the client's address, under a key that is never stored.
    client INTEGER NOT NULL,
    -- In Unix seconds.
    started_at INTEGER NOT NULL
) STRICT;
CREATE INDEX sessions_by_client ON sessions (is_account, client);
