-- One store for attachments, documents, logos and receipts. The program moves the receipts here, one at a time.

-- A file belongs to a post or to a receipt's row in private_texts. With neither, it is part of an unfinished import.
CREATE TABLE file_index (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    grp TEXT NOT NULL,
    post INTEGER UNIQUE,
    receipt TEXT,
    bytes INTEGER NOT NULL,
    -- The uploader's own group and seat, as GROUP/SEAT, or the token of an import. Empty if it is unknown.
    uploader TEXT NOT NULL,
    at INTEGER NOT NULL,
    UNIQUE (grp, receipt)
) STRICT;
CREATE INDEX files_by_uploader ON file_index (grp, uploader, at, bytes);
CREATE INDEX staged_files ON file_index (at) WHERE post IS NULL AND receipt IS NULL;

CREATE TABLE file_usage (
    grp TEXT PRIMARY KEY,
    -- The sum of the group's rows in file_index.
    bytes INTEGER NOT NULL,
    -- In bytes. NULL until the host sets it.
    quota INTEGER
) STRICT;

INSERT INTO file_index (id, grp, post, bytes, uploader, at)
    SELECT post, grp, post, length(content), '', at FROM files JOIN posts ON id = post;
INSERT INTO file_usage (grp, bytes) SELECT grp, sum(bytes) FROM file_index GROUP BY grp;

-- The content has a table of its own, because SQLite rewrites a whole row to change one column.
DROP TRIGGER erased;
CREATE TABLE new_files (
    file INTEGER PRIMARY KEY,
    content BLOB NOT NULL
) STRICT;
INSERT INTO new_files SELECT post, content FROM files;
DROP TABLE files;
ALTER TABLE new_files RENAME TO files;

CREATE TRIGGER erased AFTER UPDATE OF text ON posts WHEN new.text = '' BEGIN
    DELETE FROM file_index WHERE post = new.id;
    DELETE FROM answers WHERE poll = new.id;
END;

CREATE TRIGGER receipt_deleted AFTER DELETE ON private_texts WHEN old.kind = 'file' BEGIN
    DELETE FROM file_index WHERE grp = old.grp AND receipt = old.hash;
END;

CREATE TRIGGER file_deleted AFTER DELETE ON file_index BEGIN
    DELETE FROM files WHERE file = old.id;
    UPDATE file_usage SET bytes = bytes - old.bytes WHERE grp = old.grp;
END;
