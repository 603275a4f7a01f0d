-- A partner's link that is answered on another site than the one that made it. A pairing names no person.
CREATE TABLE venture_pairings (
    -- The SHA-256 of the link's secret in hexadecimal.
    link TEXT PRIMARY KEY,
    -- The local group whose daily quota the pairing uses.
    grp TEXT NOT NULL,
    -- In Unix seconds.
    started_at BIGINT NOT NULL,
    -- When this site stops calling the other one, in Unix seconds.
    calls_until BIGINT NOT NULL,
    -- JSON.
    body TEXT NOT NULL
);
CREATE INDEX venture_pairings_by_group ON venture_pairings (grp);
CREATE INDEX venture_pairings_by_end ON venture_pairings (calls_until);
