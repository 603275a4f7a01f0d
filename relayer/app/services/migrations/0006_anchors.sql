-- After a rollback the chain uses the numbers of seats and proposals, and the addresses of groups, again. These columns
-- say which seat and proposal a row is about. Existing rows keep the defaults until the web app has read their group.

-- When the author's seat was admitted, in Unix seconds of the chain.
ALTER TABLE posts ADD COLUMN seat_since INTEGER NOT NULL DEFAULT 0;
ALTER TABLE answers ADD COLUMN seat_since INTEGER NOT NULL DEFAULT 0;
-- In a proposal's thread: when the proposal was opened, and the hash of its first version.
ALTER TABLE posts ADD COLUMN opening TEXT NOT NULL DEFAULT '';

DROP INDEX each_speaks_once;
CREATE UNIQUE INDEX each_speaks_once ON posts (grp, thread, seat, seat_since) WHERE kind = 'share';
