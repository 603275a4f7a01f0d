-- The home page reads a group's recent comments, and every page may show logos.
CREATE INDEX posts_by_time ON posts (grp, at);
CREATE INDEX current_logos ON posts (id) WHERE thread = 'logo' AND text != '';

-- The token of a member's private feed. It differs from the calendar's, because members share their calendars.
ALTER TABLE calendars ADD COLUMN feed_token TEXT;
CREATE UNIQUE INDEX calendars_by_feed ON calendars (feed_token);
