-- What was learnt about groups. What was here before told no more than that there are such.
DROP TABLE groups;
CREATE TABLE groups (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    address   TEXT NOT NULL UNIQUE,
    knowledge TEXT NOT NULL
) STRICT;
