-- Partners' signed votes and their records, and what this site has confirmed about joint groups on other sites.
CREATE TABLE link_evidence (
    -- The link's proxy on this site.
    proxy TEXT NOT NULL,
    kind TEXT NOT NULL,
    name TEXT NOT NULL,
    -- Orders the values of one name.
    place BIGINT NOT NULL,
    -- JSON.
    body TEXT NOT NULL,
    -- When the row was first stored, by the chain's clock.
    at BIGINT NOT NULL,
    PRIMARY KEY (proxy, kind, name, place)
);

CREATE INDEX link_evidence_by_time ON link_evidence (kind, at);
