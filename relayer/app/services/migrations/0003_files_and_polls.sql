-- Files and polls are posts too. SQLite changes a check only by making the table anew; no post is ever taken out, so the
-- numbers go on where they were.
CREATE TABLE new_posts (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    grp TEXT NOT NULL,
    thread TEXT NOT NULL,
    seat INTEGER NOT NULL,
    wallet TEXT NOT NULL,
    at INTEGER NOT NULL,
    -- of a file its name; empty once its author has deleted it
    text TEXT NOT NULL,
    -- as JSON: of a draft its proposal and form, of a meeting its time and link, of a file its size and hash, of a poll its
    -- choices and end
    details TEXT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('round', 'draft', 'meeting', 'share', 'remark', 'file', 'poll'))
) STRICT;

INSERT INTO new_posts SELECT id, grp, thread, seat, wallet, at, text, details, kind FROM posts;
DROP TABLE posts;
ALTER TABLE new_posts RENAME TO posts;

CREATE INDEX posts_by_thread ON posts (grp, thread);
CREATE INDEX posts_by_seat ON posts (grp, seat, at);
CREATE INDEX posts_by_wallet ON posts (wallet);
CREATE UNIQUE INDEX each_speaks_once ON posts (grp, thread, seat) WHERE kind = 'share';

CREATE TABLE files (
    post INTEGER PRIMARY KEY REFERENCES posts (id),
    content BLOB NOT NULL
) STRICT;

CREATE TABLE answers (
    poll INTEGER NOT NULL REFERENCES posts (id),
    seat INTEGER NOT NULL,
    wallet TEXT NOT NULL,
    at INTEGER NOT NULL,
    -- its place among the poll's choices, from 0
    choice INTEGER NOT NULL,
    PRIMARY KEY (poll, seat)
) STRICT;

CREATE INDEX answers_by_wallet ON answers (wallet);

-- What hangs on a post goes with its words.
CREATE TRIGGER erased AFTER UPDATE OF text ON posts WHEN new.text = '' BEGIN
    DELETE FROM files WHERE post = new.id;
    DELETE FROM answers WHERE poll = new.id;
END;
