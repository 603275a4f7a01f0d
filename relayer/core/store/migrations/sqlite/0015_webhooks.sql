-- The groups that have a webhook. Its URL is a secret, and isn't stored.
CREATE TABLE webhooks (
    group_address TEXT NOT NULL PRIMARY KEY,
    -- The chain's time when the webhook was added. Earlier events aren't sent.
    since         INTEGER NOT NULL,
    -- Why the last attempt failed, unless it succeeded.
    failure       TEXT
) STRICT;

-- A row stays after its delivery, without its body, so that the event isn't sent again.
CREATE TABLE webhook_events (
    id            TEXT NOT NULL PRIMARY KEY,
    group_address TEXT NOT NULL,
    happened_at   INTEGER NOT NULL,
    body          TEXT
) STRICT;
CREATE INDEX webhook_events_waiting ON webhook_events (group_address, happened_at) WHERE body IS NOT NULL;
