-- The release in the partner's latest message.
ALTER TABLE links ADD COLUMN partner_release TEXT;
-- When the partner sent a statement that this site couldn't read.
ALTER TABLE links ADD COLUMN unknown_statement_at BIGINT;
