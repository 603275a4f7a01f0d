-- A job that missed its deadline has a state of its own. SQLite can't change a CHECK, so the table is copied.
ALTER TABLE duties RENAME TO old_duties;
CREATE TABLE duties (
    id             INTEGER PRIMARY KEY AUTOINCREMENT,
    unique_key     TEXT NOT NULL UNIQUE,
    kind           TEXT NOT NULL,
    group_address  TEXT NOT NULL,
    proposal       INTEGER,
    state          TEXT NOT NULL CHECK (state IN ('planned', 'running', 'done', 'failed', 'missed')),
    attempts       INTEGER NOT NULL DEFAULT 0,
    not_before     INTEGER NOT NULL,
    last_error     TEXT,
    tx_hash        TEXT,
    tx_from        INTEGER,
    tx_timeout     INTEGER,
    created_at     INTEGER NOT NULL,
    updated_at     INTEGER NOT NULL,
    failures       INTEGER NOT NULL DEFAULT 0,
    foreseen       INTEGER NOT NULL DEFAULT 0,
    tx_place       INTEGER NOT NULL DEFAULT 0,
    outcome        TEXT,
    missed_at      INTEGER
) STRICT;
INSERT INTO duties
    SELECT id, unique_key, kind, group_address, proposal, state, attempts, not_before, last_error, tx_hash, tx_from,
        tx_timeout, created_at, updated_at, failures, foreseen, tx_place, outcome, missed_at
    FROM old_duties;
DROP TABLE old_duties;
CREATE INDEX duties_due ON duties (state, not_before, id);
CREATE INDEX duties_by_group ON duties (group_address, id);
CREATE INDEX duties_by_age ON duties (state, updated_at);

UPDATE duties SET state = 'missed' WHERE state = 'failed' AND missed_at IS NOT NULL;
