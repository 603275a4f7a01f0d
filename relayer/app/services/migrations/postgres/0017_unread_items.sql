-- The items from each link's partner that members can't see.
CREATE TABLE unread_items (
    proxy TEXT NOT NULL,
    item TEXT NOT NULL,
    generation BIGINT NOT NULL,
    -- `unreadable`, `over_quota` or `refused`.
    reason TEXT NOT NULL,
    -- When the item was first set aside, in Unix seconds.
    at BIGINT NOT NULL,
    -- The size of `body`.
    bytes BIGINT NOT NULL,
    -- An unreadable item's JSON, for a later release. Otherwise empty.
    body TEXT NOT NULL,
    PRIMARY KEY (proxy, item)
);

-- The release that read the items up to the cursor. Any other release reads them again.
ALTER TABLE link_cursors ADD COLUMN read_by TEXT NOT NULL DEFAULT '';

-- 1 if the partner removed the item in its `generation`, and didn't merely lose it in a restore.
ALTER TABLE received_items ADD COLUMN erased BIGINT NOT NULL DEFAULT 0;
-- The limit that the item counts towards: `records`, `posts` or `receipts`.
ALTER TABLE received_items ADD COLUMN quota TEXT NOT NULL DEFAULT 'records';
UPDATE received_items SET quota = 'posts' WHERE item LIKE 'post/%';
UPDATE received_items SET quota = 'receipts' WHERE item IN (SELECT 'text/' || hash FROM private_texts WHERE kind = 'file');
