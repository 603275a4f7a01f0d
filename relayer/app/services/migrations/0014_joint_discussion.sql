-- The members of a joint group's partners write in its discussion. `home` is the group in which the author has `seat`,
-- or empty if that is the post's own group.
ALTER TABLE posts ADD COLUMN home TEXT NOT NULL DEFAULT '';
-- If the post was written for the partners' members too, when its group was founded, in Unix seconds. Otherwise 0.
ALTER TABLE posts ADD COLUMN joint_since INTEGER NOT NULL DEFAULT 0;
CREATE INDEX posts_by_home ON posts (home, seat) WHERE home != '';

DROP INDEX each_speaks_once;
CREATE UNIQUE INDEX each_speaks_once ON posts (grp, thread, home, seat, seat_since) WHERE kind = 'share';

-- SQLite can't change a primary key in place.
DROP TRIGGER erased;
CREATE TABLE new_answers (
    poll INTEGER NOT NULL REFERENCES posts (id),
    seat INTEGER NOT NULL,
    wallet TEXT NOT NULL,
    at INTEGER NOT NULL,
    choice INTEGER NOT NULL,
    seat_since INTEGER NOT NULL DEFAULT 0,
    home TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (poll, home, seat)
) STRICT;
INSERT INTO new_answers SELECT poll, seat, wallet, at, choice, seat_since, '' FROM answers;
DROP TABLE answers;
ALTER TABLE new_answers RENAME TO answers;
CREATE INDEX answers_by_wallet ON answers (wallet);

CREATE TRIGGER erased AFTER UPDATE OF text ON posts WHEN new.text = '' BEGIN
    DELETE FROM files WHERE post = new.id;
    DELETE FROM answers WHERE poll = new.id;
END;
