-- Each side of a payment can have several transfers, with their real amounts. A mark stands for the whole amount.
ALTER TABLE payments_made
    ADD COLUMN payee TEXT NOT NULL DEFAULT '',
    ADD COLUMN receiver TEXT NOT NULL DEFAULT '',
    ADD COLUMN number BIGINT NOT NULL DEFAULT 0,
    ADD COLUMN kind TEXT NOT NULL DEFAULT 'marked',
    ADD COLUMN amount BIGINT NOT NULL DEFAULT 0,
    ADD COLUMN source TEXT NOT NULL DEFAULT '',
    ADD COLUMN revision BIGINT NOT NULL DEFAULT 1,
    DROP CONSTRAINT payments_made_pkey,
    ADD PRIMARY KEY (grp, payment, receiver, number);

UPDATE payments_made
SET payee = split_part(payment, '-', 1), kind = CASE cancelled WHEN 0 THEN 'marked' ELSE 'cancelled' END;

ALTER TABLE payments_made DROP COLUMN cancelled;

CREATE INDEX payments_made_by_revision ON payments_made (grp, revision);
CREATE INDEX payments_made_by_payee ON payments_made (payee, grp);
CREATE INDEX payments_made_settled ON payments_made (source) WHERE kind = 'settled';
