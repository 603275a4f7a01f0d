-- Duties that the operator wants left alone, in the book or not.
CREATE TABLE skipped_duties (
    unique_key TEXT PRIMARY KEY,
    since      INTEGER NOT NULL
) STRICT;
