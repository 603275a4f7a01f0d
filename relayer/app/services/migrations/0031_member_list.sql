-- Raised by every change to the rows from which the list of members is derived.
ALTER TABLE registers ADD COLUMN list_version INTEGER NOT NULL DEFAULT 0;

-- The log of changes to the list, and the changes that wait for a second member.
CREATE TABLE member_changes (
    grp TEXT NOT NULL,
    -- Identifies the changes that are confirmed together.
    request TEXT NOT NULL,
    number INTEGER NOT NULL,
    -- JSON. An erasure empties the name and the address in it.
    change TEXT NOT NULL,
    author INTEGER NOT NULL,
    seconder INTEGER NOT NULL,
    -- Counts a group's applied requests from 1. It is 0 while the request waits.
    sequence INTEGER NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (grp, number, request)
);

-- What members have asked for without signing in: 'no-mail' or 'sign-in'.
CREATE TABLE member_wishes (
    grp TEXT NOT NULL,
    number INTEGER NOT NULL,
    wish TEXT NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (grp, number, wish)
);

-- Unsent mail about a change, with the name and the address from before it.
CREATE TABLE member_change_mail (
    id TEXT PRIMARY KEY,
    grp TEXT NOT NULL,
    number INTEGER NOT NULL,
    name TEXT NOT NULL,
    email TEXT NOT NULL,
    topic TEXT NOT NULL,
    at INTEGER NOT NULL
);
