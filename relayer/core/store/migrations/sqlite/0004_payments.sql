-- A fee that was signed for, written down before its transaction leaves. It goes when the fee is paid.
CREATE TABLE payments (
    tx_hash        TEXT PRIMARY KEY,
    group_address  TEXT NOT NULL,
    kind           TEXT NOT NULL,
    payer          TEXT NOT NULL,
    amount         TEXT NOT NULL,
    tx_timeout     INTEGER NOT NULL,
    signed_at      INTEGER NOT NULL
) STRICT;

-- Fees that were paid, by day. Amounts are texts: a denomination may have 18 digits behind the point.
CREATE TABLE spending (
    group_address  TEXT NOT NULL,
    kind           TEXT NOT NULL,
    day            INTEGER NOT NULL,
    amount         TEXT NOT NULL,
    PRIMARY KEY (group_address, kind, day)
) STRICT;
