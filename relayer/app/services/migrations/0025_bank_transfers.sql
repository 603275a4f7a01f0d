-- Each side of a payment can have several transfers, with their real amounts. A mark stands for the whole amount.
ALTER TABLE payments_made RENAME TO marks;

CREATE TABLE payments_made (
    grp TEXT NOT NULL,
    payment TEXT NOT NULL,
    reference TEXT NOT NULL,
    seat INTEGER NOT NULL,
    at INTEGER NOT NULL,
    payee TEXT NOT NULL DEFAULT '',
    receiver TEXT NOT NULL DEFAULT '',
    number INTEGER NOT NULL DEFAULT 0,
    kind TEXT NOT NULL DEFAULT 'marked',
    amount INTEGER NOT NULL DEFAULT 0,
    source TEXT NOT NULL DEFAULT '',
    -- Rises with each change to a group's rows, so that a process knows when its cache is stale.
    revision INTEGER NOT NULL DEFAULT 1,
    PRIMARY KEY (grp, payment, receiver, number)
);

INSERT INTO payments_made (grp, payment, reference, seat, at, payee, kind)
SELECT grp, payment, reference, seat, at, substr(payment, 1, instr(payment, '-') - 1),
    CASE cancelled WHEN 0 THEN 'marked' ELSE 'cancelled' END
FROM marks;

DROP TABLE marks;

CREATE INDEX payments_made_by_revision ON payments_made (grp, revision);
CREATE INDEX payments_made_by_payee ON payments_made (payee, grp);
CREATE INDEX payments_made_settled ON payments_made (source) WHERE kind = 'settled';
