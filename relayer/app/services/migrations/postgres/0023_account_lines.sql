-- The lines of members' accounts. A column is NULL unless the line's kind uses it.
CREATE TABLE account_lines (
    grp TEXT NOT NULL,
    -- Counts the group's rows. Unlike the number, it doesn't start again when an archive replaces the lines.
    id BIGINT NOT NULL,
    number BIGINT NOT NULL,
    -- Rises with each change to a group's rows, so that a process knows when its cache is stale.
    revision BIGINT NOT NULL,
    kind TEXT NOT NULL,
    fund TEXT NOT NULL DEFAULT '',
    -- Ranges of accounts, such as '1-40,42-42'. Each account gets the amount.
    accounts TEXT NOT NULL DEFAULT '',
    amount BIGINT NOT NULL DEFAULT 0,
    at BIGINT NOT NULL DEFAULT 0,
    reason TEXT NOT NULL DEFAULT '',
    -- The author, or 0 for the site.
    seat BIGINT NOT NULL DEFAULT 0,
    first_day TEXT,
    end_day TEXT,
    item TEXT,
    rate_amount BIGINT,
    rate_every TEXT,
    voters_only BIGINT,
    groups_too BIGINT,
    founders_too BIGINT,
    utc_offset BIGINT,
    request BIGINT,
    -- A correction that waits for a second member, as the JSON of its request.
    correction TEXT,
    concerns TEXT,
    -- The JSON of a line of release 0.1.2. The site converts it when it starts, and keeps any that it can't parse.
    packed_accounts TEXT,
    packed_event TEXT,
    PRIMARY KEY (grp, id)
);

CREATE INDEX account_lines_by_revision ON account_lines (grp, revision);

INSERT INTO account_lines (grp, id, number, revision, kind, amount, at, reason, seat, packed_accounts, packed_event)
SELECT substr(grp, 1, length(grp) - length('/members')), row_number() OVER (PARTITION BY grp ORDER BY number), number,
    revision, CASE kind WHEN 'void' THEN 'void' ELSE 'packed' END, amount, at, reference, seat, payment, source
FROM payments_made WHERE grp LIKE '%/members';

DELETE FROM payments_made WHERE grp LIKE '%/members';

-- Stored values that couldn't be parsed.
CREATE TABLE unreadable_rows (
    grp TEXT NOT NULL,
    -- The table and the row, such as 'account_lines/12'.
    place TEXT NOT NULL,
    digest TEXT NOT NULL,
    -- A copy of a value that later use may overwrite.
    body TEXT NOT NULL,
    dismissed BIGINT NOT NULL DEFAULT 0,
    PRIMARY KEY (grp, place, digest)
);
