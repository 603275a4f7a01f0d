-- What happened. `hash` is the sha-256 of the hash before it and `body`.
CREATE TABLE events (
    position INTEGER PRIMARY KEY,
    key TEXT NOT NULL UNIQUE,
    body TEXT NOT NULL,
    hash BLOB NOT NULL
) STRICT;

CREATE TRIGGER events_stay BEFORE DELETE ON events
BEGIN SELECT RAISE(ABORT, 'the journal is append-only'); END;

CREATE TRIGGER events_stay_the_same BEFORE UPDATE ON events
BEGIN SELECT RAISE(ABORT, 'the journal is append-only'); END;

-- How far the chain was read.
CREATE TABLE cursor (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    body TEXT NOT NULL
) STRICT;

-- What the contracts said, read behind the event at `position`. All of it can be read anew.
CREATE TABLE read_models (
    stream TEXT NOT NULL,
    part TEXT NOT NULL,
    position INTEGER NOT NULL,
    body TEXT NOT NULL,
    PRIMARY KEY (stream, part)
) STRICT;
