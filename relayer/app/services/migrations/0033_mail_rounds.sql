-- Set when a subscription is created or changed. The next round of mail clears it.
ALTER TABLE subscriptions ADD COLUMN needs_check INTEGER NOT NULL DEFAULT 1;
CREATE INDEX subscriptions_to_check ON subscriptions (wallet) WHERE needs_check = 1;

CREATE INDEX mailed_rejections ON mailed (at) WHERE what LIKE 'rejected/%';
CREATE INDEX bank_details_by_start ON bank_details (grp, holds_from);

-- Each round of mail reads two kinds of token, and deletes the expired ones.
CREATE INDEX tokens_by_kind ON tokens (kind);
CREATE INDEX tokens_by_start ON tokens (started_at);
CREATE INDEX tokens_by_expiry ON tokens (expires_at);
