-- The one person who may use the host's page.
CREATE TABLE site_host (
    id BIGINT PRIMARY KEY CHECK (id = 1),
    -- Empty while a link is waiting.
    wallet TEXT NOT NULL,
    -- The SHA-256 of the secret of the link that names the next host, or empty.
    link_hash TEXT NOT NULL,
    -- By the server's clock.
    link_expires_at BIGINT NOT NULL
);

CREATE TABLE suspended_groups (
    grp TEXT PRIMARY KEY,
    -- The group that the host suspended: this one, or one that it is a subgroup of.
    cause TEXT NOT NULL
);

-- Keys that may not create groups, whatever the setting `founders` says.
CREATE TABLE revoked_founders (
    wallet TEXT PRIMARY KEY
);

-- The key that asked the site to create each group.
CREATE TABLE group_founders (
    grp TEXT PRIMARY KEY,
    wallet TEXT NOT NULL
);
