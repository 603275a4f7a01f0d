-- The members of a joint group's partners write in its discussion. `home` is the group in which the author has `seat`,
-- or empty if that is the post's own group.
ALTER TABLE posts ADD COLUMN home TEXT NOT NULL DEFAULT '';
-- If the post was written for the partners' members too, when its group was founded, in Unix seconds. Otherwise 0.
ALTER TABLE posts ADD COLUMN joint_since BIGINT NOT NULL DEFAULT 0;
CREATE INDEX posts_by_home ON posts (home, seat) WHERE home != '';

DROP INDEX each_speaks_once;
CREATE UNIQUE INDEX each_speaks_once ON posts (grp, thread, home, seat, seat_since) WHERE kind = 'share';

ALTER TABLE answers ADD COLUMN home TEXT NOT NULL DEFAULT '';
ALTER TABLE answers DROP CONSTRAINT answers_pkey;
ALTER TABLE answers ADD PRIMARY KEY (poll, home, seat);
