-- Servers keep only open and recent aggregates in memory, and find the others through these columns and indexes.
ALTER TABLE snapshots ADD COLUMN kind TEXT;
ALTER TABLE snapshots ADD COLUMN status TEXT;
-- The number of payments that were made.
ALTER TABLE snapshots ADD COLUMN payments INTEGER;
UPDATE snapshots SET kind = body ->> 'kind', status = body ->> 'status', payments = json_array_length(body, '$.paid');
CREATE INDEX snapshots_by_kind ON snapshots (kind, id);
CREATE INDEX snapshots_by_status ON snapshots (kind, status, id);
CREATE INDEX snapshots_with_payments ON snapshots (id) WHERE payments > 0;
CREATE INDEX log_by_type ON log (event_type, position);

-- An index of `log.id`. Ids are hashes, so an ordinary index would rewrite a random page for every event. Servers add to
-- this table in sorted batches instead. The row with an empty id, if any, has the position up to which it is complete.
CREATE TABLE event_ids (
    id TEXT PRIMARY KEY,
    position INTEGER NOT NULL
) WITHOUT ROWID;
INSERT OR IGNORE INTO event_ids SELECT id, position FROM log ORDER BY id;
INSERT INTO event_ids SELECT '', max(position) FROM log HAVING count(*) > 0;
