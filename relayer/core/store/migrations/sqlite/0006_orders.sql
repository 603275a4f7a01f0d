-- Signed orders that were handed in, and what became of them.
CREATE TABLE orders (
    id             INTEGER PRIMARY KEY AUTOINCREMENT,
    receipt        TEXT NOT NULL UNIQUE,
    group_address  TEXT NOT NULL,
    seat           INTEGER NOT NULL,
    wallet         TEXT NOT NULL,
    payload        TEXT NOT NULL,
    expires        INTEGER NOT NULL,
    state          TEXT NOT NULL CHECK (state IN ('received', 'carried', 'refused')),
    result         TEXT,
    tx_hash        TEXT,
    tx_from        INTEGER,
    tx_timeout     INTEGER,
    received_at    INTEGER NOT NULL,
    updated_at     INTEGER NOT NULL
) STRICT;
CREATE INDEX orders_waiting ON orders (state, id);
CREATE INDEX orders_by_age ON orders (state, updated_at);
