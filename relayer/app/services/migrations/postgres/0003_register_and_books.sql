-- The tables of SQLite migration 10, which describes the columns.

CREATE TABLE registers (
    grp TEXT PRIMARY KEY,
    privacy TEXT NOT NULL DEFAULT 'public' CHECK (privacy IN ('public', 'names', 'members')),
    currency TEXT NOT NULL DEFAULT '',
    purpose TEXT NOT NULL DEFAULT '',
    request_token TEXT NOT NULL DEFAULT '',
    version BIGINT NOT NULL DEFAULT 1
);

CREATE TABLE private_texts (
    grp TEXT NOT NULL,
    hash TEXT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('name', 'reason', 'text', 'record', 'file')),
    salt TEXT NOT NULL,
    body TEXT NOT NULL,
    seat BIGINT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (grp, hash)
);

CREATE TABLE invitees (
    grp TEXT NOT NULL,
    list TEXT NOT NULL,
    place BIGINT NOT NULL,
    token TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL,
    standing TEXT NOT NULL,
    email TEXT NOT NULL,
    delivery TEXT NOT NULL DEFAULT '',
    delivered_key TEXT NOT NULL DEFAULT '',
    keep_until BIGINT NOT NULL,
    PRIMARY KEY (grp, list, place)
);
CREATE INDEX invitees_to_forget ON invitees (keep_until) WHERE keep_until > 0;

CREATE TABLE invitation_keys (
    grp TEXT NOT NULL,
    root TEXT NOT NULL,
    list TEXT NOT NULL,
    leaves TEXT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (grp, list, root)
);

CREATE TABLE join_requests (
    grp TEXT NOT NULL,
    id TEXT NOT NULL,
    name TEXT NOT NULL,
    email TEXT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (grp, id),
    UNIQUE (grp, email)
);

CREATE TABLE bank_details (
    grp TEXT NOT NULL,
    seat BIGINT NOT NULL,
    holds_from BIGINT NOT NULL,
    details TEXT NOT NULL,
    wallet TEXT NOT NULL,
    proof TEXT NOT NULL,
    PRIMARY KEY (grp, seat, holds_from)
);

CREATE TABLE payments_made (
    grp TEXT NOT NULL,
    payment TEXT NOT NULL,
    reference TEXT NOT NULL,
    seat BIGINT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (grp, payment)
);

CREATE TABLE bank_statements (
    grp TEXT PRIMARY KEY,
    lines TEXT NOT NULL
);
