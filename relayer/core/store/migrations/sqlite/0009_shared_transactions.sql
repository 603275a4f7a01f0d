-- Several duties may share a transaction: each has its messages from some place on, and its part of the fee.
ALTER TABLE duties ADD COLUMN tx_place INTEGER NOT NULL DEFAULT 0;
ALTER TABLE ballots ADD COLUMN tx_place INTEGER NOT NULL DEFAULT 0;
ALTER TABLE orders ADD COLUMN tx_place INTEGER NOT NULL DEFAULT 0;

ALTER TABLE payments RENAME TO whole_payments;
CREATE TABLE payments (
    tx_hash        TEXT NOT NULL,
    tx_place       INTEGER NOT NULL,
    group_address  TEXT NOT NULL,
    kind           TEXT NOT NULL,
    payer          TEXT NOT NULL,
    amount         TEXT NOT NULL,
    tx_timeout     INTEGER NOT NULL,
    signed_at      INTEGER NOT NULL,
    PRIMARY KEY (tx_hash, tx_place)
) STRICT;
INSERT INTO payments
    SELECT tx_hash, 0, group_address, kind, payer, amount, tx_timeout, signed_at FROM whole_payments;
DROP TABLE whole_payments;
