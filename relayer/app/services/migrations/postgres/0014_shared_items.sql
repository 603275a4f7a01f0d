-- The items that this site shares on each link. A link is named by its proxy's address.
CREATE TABLE sent_items (
    proxy TEXT NOT NULL,
    item TEXT NOT NULL,
    -- Changes with the item's content. Empty once the item has been removed.
    hash TEXT NOT NULL,
    -- The order of the link's changes.
    number BIGINT NOT NULL,
    PRIMARY KEY (proxy, item)
);
CREATE INDEX sent_items_by_number ON sent_items (proxy, number);

-- The items that each link's partner has sent. Texts, posts and marks are stored in their usual tables.
CREATE TABLE received_items (
    proxy TEXT NOT NULL,
    item TEXT NOT NULL,
    -- The partner sends everything again in a new generation after a restore.
    generation BIGINT NOT NULL,
    -- A summary in JSON, or the register from which the partner may erase a text. Otherwise empty.
    body TEXT NOT NULL,
    -- The ID of the post that holds the item, or 0.
    post BIGINT NOT NULL,
    -- What the item counts towards the link's quota.
    bytes BIGINT NOT NULL,
    PRIMARY KEY (proxy, item)
);
CREATE INDEX received_posts ON received_items (item, post) WHERE post > 0;
CREATE INDEX received_items_by_post ON received_items (post) WHERE post > 0;

CREATE TABLE link_cursors (
    proxy TEXT PRIMARY KEY,
    -- The partner's cursor after the last page that was stored.
    last_cursor TEXT NOT NULL,
    -- The start of a large item, in base64.
    unfinished TEXT NOT NULL,
    -- Rises whenever a summary changes.
    version BIGINT NOT NULL
);
