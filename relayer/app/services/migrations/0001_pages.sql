-- What members say off chain. A round or a draft is a post in the thread 'topics'; what is said in it has its number as thread.
CREATE TABLE posts (
    -- never given twice: a new draft must not inherit the thread of one that was deleted
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    grp TEXT NOT NULL,
    thread TEXT NOT NULL,
    seat INTEGER NOT NULL,
    wallet TEXT NOT NULL,
    at INTEGER NOT NULL,
    -- empty once its author has deleted it
    text TEXT NOT NULL,
    -- of a draft its proposal and form, of a meeting its time and link, as JSON
    details TEXT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('round', 'draft', 'meeting', 'share', 'remark'))
) STRICT;

CREATE INDEX posts_by_thread ON posts (grp, thread);
CREATE INDEX posts_by_seat ON posts (grp, seat, at);
CREATE INDEX posts_by_wallet ON posts (wallet);
CREATE UNIQUE INDEX each_speaks_once ON posts (grp, thread, seat) WHERE kind = 'share';

-- Who is told by mail. The token confirms it, and ends it.
CREATE TABLE subscriptions (
    token TEXT PRIMARY KEY,
    wallet TEXT NOT NULL UNIQUE,
    address TEXT NOT NULL,
    language TEXT NOT NULL,
    zone TEXT NOT NULL,
    is_digest INTEGER NOT NULL,
    -- the chain's time at which it was confirmed
    since INTEGER
) STRICT;

-- What was mailed, so that nothing is mailed twice.
CREATE TABLE mailed (
    wallet TEXT NOT NULL,
    what TEXT NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (wallet, what)
) STRICT;

-- The address of a member's calendar with meetings, which are not public.
CREATE TABLE calendars (
    token TEXT PRIMARY KEY,
    wallet TEXT NOT NULL UNIQUE
) STRICT;
