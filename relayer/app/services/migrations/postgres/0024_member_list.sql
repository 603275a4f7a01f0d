-- Raised by every change to the rows from which the list of members is derived.
ALTER TABLE registers ADD COLUMN list_version BIGINT NOT NULL DEFAULT 0;

-- The log of changes to the list, and the changes that wait for a second member.
CREATE TABLE member_changes (
    grp TEXT NOT NULL,
    -- Identifies the changes that are confirmed together.
    request TEXT NOT NULL,
    number BIGINT NOT NULL,
    -- JSON. An erasure empties the name and the address in it.
    change TEXT NOT NULL,
    author BIGINT NOT NULL,
    seconder BIGINT NOT NULL,
    -- Counts a group's applied requests from 1. It is 0 while the request waits.
    sequence BIGINT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (grp, number, request)
);

-- What members have asked for without signing in: 'no-mail' or 'sign-in'.
CREATE TABLE member_wishes (
    grp TEXT NOT NULL,
    number BIGINT NOT NULL,
    wish TEXT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (grp, number, wish)
);

-- Unsent mail about a change, with the name and the address from before it.
CREATE TABLE member_change_mail (
    id TEXT PRIMARY KEY,
    grp TEXT NOT NULL,
    number BIGINT NOT NULL,
    name TEXT NOT NULL,
    email TEXT NOT NULL,
    topic TEXT NOT NULL,
    at BIGINT NOT NULL
);
