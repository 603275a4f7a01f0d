-- What happened. `hash` is the sha-256 of the hash before it and the sha-256 of `body`, so that the chain can be checked
-- by whoever may not read every body. `readers` are the ids of cooperatives, or * for all.
CREATE TABLE log (
    position INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    aggregate_id TEXT NOT NULL,
    version INTEGER NOT NULL,
    event_type TEXT NOT NULL,
    readers TEXT NOT NULL,
    body TEXT NOT NULL,
    hash TEXT NOT NULL
);
-- A stream is named after its first event, which so needs no second entry at a random place of an index.
CREATE UNIQUE INDEX log_by_stream ON log (aggregate_id, version) WHERE aggregate_id <> id;

-- Each aggregate as of its event at `position`, written with that event: a start replays nothing. `id` numbers them in
-- the order of their first events. The last three are the time that a booking holds, in unix seconds.
CREATE TABLE snapshots (
    id INTEGER PRIMARY KEY,
    position INTEGER NOT NULL UNIQUE,
    readers TEXT NOT NULL,
    body TEXT NOT NULL,
    resource_id TEXT,
    starts INTEGER,
    ends INTEGER
);

-- How far projections, topics and other servers' feeds have come; and the checkpoints that were signed.
CREATE TABLE bookmarks (
    id TEXT PRIMARY KEY,
    body TEXT NOT NULL
);

-- Deleting a row erases a member: without `secret` nobody reads their profiles in the log.
CREATE TABLE member_keys (
    id TEXT PRIMARY KEY,
    readers TEXT NOT NULL,
    secret TEXT NOT NULL,
    email_hash TEXT UNIQUE
);

-- Accounts of the identity provider, each bound by a signature of its wallet.
CREATE TABLE identities (
    id TEXT PRIMARY KEY,
    readers TEXT NOT NULL,
    member_id TEXT NOT NULL,
    wallet TEXT NOT NULL
);

CREATE TABLE refusals (
    id TEXT PRIMARY KEY,
    at INTEGER NOT NULL,
    readers TEXT NOT NULL,
    body TEXT NOT NULL
);
CREATE INDEX refusals_by_time ON refusals (at);

CREATE TRIGGER log_stays BEFORE DELETE ON log
BEGIN SELECT RAISE(ABORT, 'the log is append-only'); END;

CREATE TRIGGER log_stays_the_same BEFORE UPDATE ON log
BEGIN SELECT RAISE(ABORT, 'the log is append-only'); END;
