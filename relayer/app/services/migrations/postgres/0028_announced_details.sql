-- When a member announced her details, in Unix seconds. An outage can extend the wait from then until `holds_from`.
ALTER TABLE bank_details ADD COLUMN announced_at BIGINT NOT NULL DEFAULT 0;
-- Earlier rows don't say, so each gets a wait of one second.
UPDATE bank_details SET announced_at = holds_from - 1;
DROP INDEX bank_details_by_start;
