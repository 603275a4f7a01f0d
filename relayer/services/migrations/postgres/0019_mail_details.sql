-- Whether mail may name amounts and payees. Existing subscribers have to choose that.
ALTER TABLE subscriptions ADD COLUMN has_details BIGINT NOT NULL DEFAULT 0;
