-- The tables of ../sqlite. All of it is public on the chain, so no row is hidden.
CREATE TABLE events (
    position BIGINT PRIMARY KEY,
    key TEXT NOT NULL UNIQUE,
    body TEXT NOT NULL,
    hash BYTEA NOT NULL
);

CREATE FUNCTION events_stay() RETURNS trigger LANGUAGE plpgsql
AS $$ BEGIN RAISE 'the journal is append-only'; END $$;

CREATE TRIGGER events_stay BEFORE UPDATE OR DELETE OR TRUNCATE ON events EXECUTE FUNCTION events_stay();

CREATE TABLE cursor (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    body TEXT NOT NULL
);

CREATE TABLE read_models (
    stream TEXT NOT NULL,
    part TEXT NOT NULL,
    position BIGINT NOT NULL,
    body TEXT NOT NULL,
    PRIMARY KEY (stream, part)
);
