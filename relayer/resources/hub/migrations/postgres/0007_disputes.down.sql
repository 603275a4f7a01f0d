DROP INDEX snapshots_by_disputed_id;
ALTER TABLE snapshots DROP COLUMN disputed_id;
