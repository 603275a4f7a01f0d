-- Links that each allow the creation of one group.
CREATE TABLE founder_links (
    -- The SHA-256 of the link's secret.
    hash TEXT PRIMARY KEY,
    -- Tells the host whom the link is for.
    label TEXT NOT NULL,
    -- By the server's clock.
    expires_at INTEGER NOT NULL,
    -- The key that last presented the link to the REST API, or that used it.
    wallet TEXT NOT NULL DEFAULT '',
    -- The group that was created with the link, or empty while the link is unused.
    grp TEXT NOT NULL DEFAULT ''
);
