-- Times are Unix seconds, and hashes are in hexadecimal.

-- A group that keeps anything off the chain. A group without a row is public.
CREATE TABLE registers (
    grp TEXT PRIMARY KEY,
    privacy TEXT NOT NULL DEFAULT 'public' CHECK (privacy IN ('public', 'names', 'members')),
    -- The ISO 4217 code of the group's books, or empty.
    currency TEXT NOT NULL DEFAULT '',
    -- The purpose that the founder typed, for the members to adopt.
    purpose TEXT NOT NULL DEFAULT '',
    -- The token of the link for asking to join, or empty while that is turned off.
    request_token TEXT NOT NULL DEFAULT '',
    -- Raised by every change to this row or to the group's private texts, so that each process can cache them.
    version INTEGER NOT NULL DEFAULT 1
);

-- The texts that references on the chain stand for. The hash is the SHA-256 of the salt followed by the body.
CREATE TABLE private_texts (
    grp TEXT NOT NULL,
    hash TEXT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('name', 'reason', 'text', 'record', 'file')),
    salt TEXT NOT NULL,
    body TEXT NOT NULL,
    -- The member who may erase a name or a reason, or 0.
    seat INTEGER NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (grp, hash)
);

-- The people on a list that a batch of invitations names by its hash.
CREATE TABLE invitees (
    grp TEXT NOT NULL,
    list TEXT NOT NULL,
    place INTEGER NOT NULL,
    -- The path of the link. The secret is in the link's fragment, and isn't stored.
    token TEXT NOT NULL UNIQUE,
    -- The seat's name on the chain, which is a reference unless the group is public.
    name TEXT NOT NULL,
    standing TEXT NOT NULL,
    email TEXT NOT NULL,
    -- How the link with the public key `delivered_key` reached the person, or failed to.
    delivery TEXT NOT NULL DEFAULT '',
    delivered_key TEXT NOT NULL DEFAULT '',
    -- When the row is deleted unless the person has joined. 0 once they have.
    keep_until INTEGER NOT NULL,
    PRIMARY KEY (grp, list, place)
);
CREATE INDEX invitees_to_forget ON invitees (keep_until) WHERE keep_until > 0;

-- The public keys and expiry times behind a Merkle root, as JSON. The chain says which root is current.
CREATE TABLE invitation_keys (
    grp TEXT NOT NULL,
    root TEXT NOT NULL,
    list TEXT NOT NULL,
    leaves TEXT NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (grp, list, root)
);

CREATE TABLE join_requests (
    grp TEXT NOT NULL,
    id TEXT NOT NULL,
    name TEXT NOT NULL,
    email TEXT NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (grp, id),
    UNIQUE (grp, email)
);

CREATE TABLE bank_details (
    grp TEXT NOT NULL,
    seat INTEGER NOT NULL,
    holds_from INTEGER NOT NULL,
    details TEXT NOT NULL,
    -- The key that signed. The details count only while it acts for the seat.
    wallet TEXT NOT NULL,
    -- The signed text and its signatures, as JSON.
    proof TEXT NOT NULL,
    PRIMARY KEY (grp, seat, holds_from)
);

-- The approved payments that a treasurer has made, each by its payee's address and the height of its approval.
CREATE TABLE payments_made (
    grp TEXT NOT NULL,
    payment TEXT NOT NULL,
    reference TEXT NOT NULL,
    seat INTEGER NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (grp, payment)
);

-- The last bank statement that a group imported, as JSON.
CREATE TABLE bank_statements (
    grp TEXT PRIMARY KEY,
    lines TEXT NOT NULL
);
