-- A group's cached seats, in chunks, so that a change rewrites only the seats near it.
CREATE TABLE group_seats (
    address TEXT NOT NULL,
    chunk BIGINT NOT NULL,
    seats TEXT NOT NULL,
    PRIMARY KEY (address, chunk)
);
