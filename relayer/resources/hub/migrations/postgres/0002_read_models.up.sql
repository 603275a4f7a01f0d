-- Section 7 of the ICN document, as read models: all of it can be made anew. An initiator or a voter may be a member of
-- another server, and so refers to no row here; an email address is optional, and can be erased.
CREATE TABLE cooperatives (
    id UUID PRIMARY KEY,
    legal_name TEXT NOT NULL,
    domain TEXT UNIQUE NOT NULL,
    governance_model TEXT,
    created_at TIMESTAMP,
    readers TEXT NOT NULL
);

CREATE TABLE members (
    id UUID PRIMARY KEY,
    member_id TEXT UNIQUE NOT NULL,
    home_cooperative_id UUID REFERENCES cooperatives (id),
    email TEXT,
    roles JSONB,
    skills JSONB,
    reputation_score NUMERIC(3, 2) DEFAULT 0.0,
    created_at TIMESTAMP,
    readers TEXT NOT NULL
);

CREATE TABLE economic_events (
    id UUID PRIMARY KEY,
    event_type TEXT NOT NULL,
    aggregate_id UUID NOT NULL,
    initiator_id UUID,
    participants JSONB,
    event_data JSONB NOT NULL,
    governance_status TEXT DEFAULT 'pending',
    governance_metadata JSONB,
    created_at TIMESTAMP,
    readers TEXT NOT NULL
);

CREATE TABLE proposals (
    id UUID PRIMARY KEY,
    title TEXT NOT NULL,
    description TEXT,
    initiator_id UUID,
    related_event_id UUID,
    voting_rules JSONB,
    stakeholders JSONB,
    status TEXT DEFAULT 'draft',
    deadline TIMESTAMP,
    created_at TIMESTAMP,
    readers TEXT NOT NULL
);

CREATE TABLE votes (
    id UUID PRIMARY KEY,
    proposal_id UUID REFERENCES proposals (id) ON DELETE CASCADE,
    voter_id UUID,
    vote_type TEXT,
    reasoning TEXT,
    vote_weight NUMERIC(24, 4) DEFAULT 1.0,
    cast_at TIMESTAMP,
    readers TEXT NOT NULL
);
CREATE INDEX votes_by_proposal ON votes (proposal_id);

CREATE TABLE shared_resources (
    id UUID PRIMARY KEY,
    name TEXT NOT NULL,
    resource_type TEXT,
    owner_cooperative_id UUID REFERENCES cooperatives (id),
    description TEXT,
    location JSONB,
    availability_schedule JSONB,
    access_model TEXT,
    cost_model JSONB,
    requirements JSONB,
    created_at TIMESTAMP,
    readers TEXT NOT NULL
);
