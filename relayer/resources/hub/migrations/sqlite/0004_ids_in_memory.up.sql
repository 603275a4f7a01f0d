-- A server finds events by an index in memory. No id comes twice all the same: whoever appends has read the whole log, or
-- else fails at `position`. SQLite drops a constraint only with its table. There is no 0003 here: that has PostgreSQL's roles.
CREATE TABLE new_log (
    position INTEGER PRIMARY KEY,
    id TEXT NOT NULL,
    aggregate_id TEXT NOT NULL,
    version INTEGER NOT NULL,
    event_type TEXT NOT NULL,
    readers TEXT NOT NULL,
    body TEXT NOT NULL,
    hash TEXT NOT NULL
);
INSERT INTO new_log SELECT * FROM log;
DROP TABLE log;
ALTER TABLE new_log RENAME TO log;

CREATE UNIQUE INDEX log_by_stream ON log (aggregate_id, version) WHERE aggregate_id <> id;

CREATE TRIGGER log_stays BEFORE DELETE ON log
BEGIN SELECT RAISE(ABORT, 'the log is append-only'); END;

CREATE TRIGGER log_stays_the_same BEFORE UPDATE ON log
BEGIN SELECT RAISE(ABORT, 'the log is append-only'); END;
