-- Closed disputes leave memory. `disputed_id` is the aggregate that a dispute is about.
ALTER TABLE snapshots ADD COLUMN disputed_id TEXT;
UPDATE snapshots SET disputed_id = body ->> '$.details.complaint.about' WHERE kind = 'dispute';
CREATE INDEX snapshots_by_disputed_id ON snapshots (disputed_id) WHERE disputed_id IS NOT NULL;
