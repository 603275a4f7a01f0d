SET LOCAL folkmoot.scope = 'server';

-- Closed disputes leave memory. `disputed_id` is the aggregate that a dispute is about.
ALTER TABLE snapshots ADD COLUMN disputed_id TEXT COLLATE "C";
SET CONSTRAINTS ALL IMMEDIATE;
UPDATE snapshots SET disputed_id = body::json #>> '{details,complaint,about}' WHERE kind = 'dispute';
CREATE INDEX snapshots_by_disputed_id ON snapshots (disputed_id) WHERE disputed_id IS NOT NULL;
