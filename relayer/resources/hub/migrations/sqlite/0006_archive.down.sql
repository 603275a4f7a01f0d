DROP TABLE event_ids;
DROP INDEX log_by_type;
DROP INDEX snapshots_with_payments;
DROP INDEX snapshots_by_status;
DROP INDEX snapshots_by_kind;
ALTER TABLE snapshots DROP COLUMN payments;
ALTER TABLE snapshots DROP COLUMN status;
ALTER TABLE snapshots DROP COLUMN kind;
