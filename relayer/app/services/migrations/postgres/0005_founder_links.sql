-- The table of SQLite migration 12, which describes the columns.
CREATE TABLE founder_links (
    hash TEXT PRIMARY KEY,
    label TEXT NOT NULL,
    expires_at BIGINT NOT NULL,
    wallet TEXT NOT NULL DEFAULT '',
    grp TEXT NOT NULL DEFAULT ''
);
