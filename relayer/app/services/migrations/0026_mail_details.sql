-- Whether mail may name amounts and payees. Existing subscribers have to choose that.
ALTER TABLE subscriptions ADD COLUMN has_details INTEGER NOT NULL DEFAULT 0;

-- An address that replaces the confirmed one once the link with this token is opened.
ALTER TABLE subscriptions ADD COLUMN new_address TEXT;
ALTER TABLE subscriptions ADD COLUMN new_token TEXT;
CREATE INDEX subscriptions_by_new_token ON subscriptions (new_token);
