-- What is written to see whether anything can be: one row, as large as what a ballot changes.
CREATE TABLE probe (
    id     INTEGER PRIMARY KEY CHECK (id = 1),
    filler BLOB NOT NULL
) STRICT;

-- What is over is forgotten by its age.
CREATE INDEX duties_by_age ON duties (state, updated_at);
CREATE INDEX ballots_by_age ON ballots (state, updated_at);
