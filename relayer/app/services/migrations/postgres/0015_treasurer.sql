-- 1 if the payee has cancelled the payment. The key then keeps a treasurer from marking it as paid.
ALTER TABLE payments_made ADD COLUMN cancelled BIGINT NOT NULL DEFAULT 0;

-- What the reader understood of the last statement, as JSON.
ALTER TABLE bank_statements ADD COLUMN reading TEXT NOT NULL DEFAULT '';
-- The bank's file in base64, so that it can be read again after a correction.
ALTER TABLE bank_statements ADD COLUMN file TEXT NOT NULL DEFAULT '';

-- The treasurer's settings, as JSON: `dues`, and the `layouts` of the group's bank statements.
CREATE TABLE books_settings (
    grp TEXT NOT NULL,
    name TEXT NOT NULL,
    value TEXT NOT NULL,
    PRIMARY KEY (grp, name)
);
