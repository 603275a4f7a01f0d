-- The groups in which a wallet sat when it asked, with spaces between: anybody can be seated without being asked.
ALTER TABLE subscriptions ADD COLUMN groups TEXT NOT NULL DEFAULT '';
ALTER TABLE calendars ADD COLUMN groups TEXT NOT NULL DEFAULT '';
