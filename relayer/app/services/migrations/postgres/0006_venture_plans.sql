-- The terms of a joint venture that is being formed, or of a further partner's admission. A plan names no person.
CREATE TABLE venture_plans (
    id TEXT PRIMARY KEY,
    -- JSON.
    body TEXT NOT NULL,
    -- In Unix seconds.
    deadline BIGINT NOT NULL
);

-- Finds a plan by one of its groups or links. Number 0 is the inviting group.
CREATE TABLE venture_partners (
    plan TEXT NOT NULL REFERENCES venture_plans (id),
    number BIGINT NOT NULL,
    -- Empty until a group has answered.
    grp TEXT NOT NULL,
    -- The SHA-256 of the link's secret in hexadecimal, or empty.
    link TEXT NOT NULL,
    PRIMARY KEY (plan, number)
);
CREATE INDEX venture_partners_by_group ON venture_partners (grp);
CREATE INDEX venture_partners_by_link ON venture_partners (link);
