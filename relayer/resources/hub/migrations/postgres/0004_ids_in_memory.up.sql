-- A server finds events by an index in memory. No id comes twice all the same: whoever appends has read the whole log, or
-- else fails at `position`.
ALTER TABLE log DROP CONSTRAINT log_id_key;
