-- The links with groups on other sites that this relayer serves, by the address of their proxy.
CREATE TABLE links (
    proxy         TEXT NOT NULL PRIMARY KEY,
    partner_url   TEXT NOT NULL,
    served_since  INTEGER NOT NULL,
    -- The time of the latest restore for which the link needs no new epoch.
    known_restore INTEGER NOT NULL,
    -- The sequence of the partner's latest request.
    sequence      INTEGER NOT NULL DEFAULT 0,
    last_heard    INTEGER,
    -- The number of the last statement that the partner is known to have.
    delivered     INTEGER NOT NULL DEFAULT 0
) STRICT;

-- A restored partner needs old statements again, and their keys may be gone by then.
CREATE TABLE link_signatures (
    proxy  TEXT NOT NULL,
    number INTEGER NOT NULL,
    signed TEXT NOT NULL,
    PRIMARY KEY (proxy, number)
) STRICT;

-- The sites that the host has blocked. `*` switches all links off.
CREATE TABLE blocked_sites (
    site TEXT NOT NULL PRIMARY KEY
) STRICT;
