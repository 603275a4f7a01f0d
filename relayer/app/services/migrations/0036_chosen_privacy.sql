-- Tells a group that is public by choice from one whose row was only added for its texts. A site makes the latter
-- members-only, unless the group is older than this column.
ALTER TABLE registers ADD COLUMN is_chosen INTEGER NOT NULL DEFAULT 0;
