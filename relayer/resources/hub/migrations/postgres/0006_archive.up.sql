SET LOCAL folkmoot.scope = 'server';

-- Servers keep only open and recent aggregates in memory, and find the others through these columns and indexes.
-- `payments` is the number of payments that were made.
ALTER TABLE snapshots ADD COLUMN kind TEXT COLLATE "C", ADD COLUMN status TEXT COLLATE "C", ADD COLUMN payments BIGINT;
SET CONSTRAINTS ALL IMMEDIATE;
UPDATE snapshots SET kind = body::json ->> 'kind', status = body::json ->> 'status', payments = json_array_length(body::json -> 'paid');
-- This stops a process of an earlier release from writing snapshots that no list would find.
ALTER TABLE snapshots ALTER COLUMN kind SET NOT NULL;
CREATE INDEX snapshots_by_kind ON snapshots (kind, id);
CREATE INDEX snapshots_by_status ON snapshots (kind, status, id);
CREATE INDEX snapshots_with_payments ON snapshots (id) WHERE payments > 0;
CREATE INDEX log_by_type ON log (event_type, position);

-- An index of `log.id`. Ids are hashes, so an ordinary index would rewrite a random page for every event. Servers add to
-- this table in sorted batches instead. The row with an empty id, if any, has the position up to which it is complete.
CREATE TABLE event_ids (
    id TEXT COLLATE "C" PRIMARY KEY,
    position BIGINT NOT NULL
);
INSERT INTO event_ids SELECT id, position FROM log ORDER BY id ON CONFLICT DO NOTHING;
INSERT INTO event_ids SELECT '', max(position) FROM log HAVING count(*) > 0;

GRANT SELECT, INSERT, UPDATE ON event_ids TO folkmoot_events;
GRANT SELECT ON event_ids TO folkmoot_feeds;
