-- The Message-ID of the mail that tells it, until a server has taken that mail.
ALTER TABLE mailed ADD COLUMN under_way TEXT;
