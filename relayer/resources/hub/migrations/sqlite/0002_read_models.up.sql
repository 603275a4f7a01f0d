-- Section 7 of the ICN document, as read models: all of it can be made anew. An initiator or a voter may be a member of
-- another server, and so refers to no row here; an email address is optional, and can be erased.
CREATE TABLE cooperatives (
    id TEXT PRIMARY KEY,
    legal_name TEXT NOT NULL,
    domain TEXT UNIQUE NOT NULL,
    governance_model TEXT,
    created_at TEXT,
    readers TEXT NOT NULL
);

CREATE TABLE members (
    id TEXT PRIMARY KEY,
    member_id TEXT UNIQUE NOT NULL,
    home_cooperative_id TEXT REFERENCES cooperatives (id),
    email TEXT,
    roles TEXT,
    skills TEXT,
    reputation_score NUMERIC(3, 2) DEFAULT 0.0,
    created_at TEXT,
    readers TEXT NOT NULL
);

CREATE TABLE economic_events (
    id TEXT PRIMARY KEY,
    event_type TEXT NOT NULL,
    aggregate_id TEXT NOT NULL,
    initiator_id TEXT,
    participants TEXT,
    event_data TEXT NOT NULL,
    governance_status TEXT DEFAULT 'pending',
    governance_metadata TEXT,
    created_at TEXT,
    readers TEXT NOT NULL
);

CREATE TABLE proposals (
    id TEXT PRIMARY KEY,
    title TEXT NOT NULL,
    description TEXT,
    initiator_id TEXT,
    related_event_id TEXT,
    voting_rules TEXT,
    stakeholders TEXT,
    status TEXT DEFAULT 'draft',
    deadline TEXT,
    created_at TEXT,
    readers TEXT NOT NULL
);

CREATE TABLE votes (
    id TEXT PRIMARY KEY,
    proposal_id TEXT REFERENCES proposals (id) ON DELETE CASCADE,
    voter_id TEXT,
    vote_type TEXT,
    reasoning TEXT,
    vote_weight NUMERIC(24, 4) DEFAULT 1.0,
    cast_at TEXT,
    readers TEXT NOT NULL
);
CREATE INDEX votes_by_proposal ON votes (proposal_id);

CREATE TABLE shared_resources (
    id TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    resource_type TEXT,
    owner_cooperative_id TEXT REFERENCES cooperatives (id),
    description TEXT,
    location TEXT,
    availability_schedule TEXT,
    access_model TEXT,
    cost_model TEXT,
    requirements TEXT,
    created_at TEXT,
    readers TEXT NOT NULL
);
