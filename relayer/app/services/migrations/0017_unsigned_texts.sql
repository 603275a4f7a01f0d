-- 1 while only the author may read a text, because no signed message refers to it yet.
ALTER TABLE private_texts ADD COLUMN hidden INTEGER NOT NULL DEFAULT 0;
-- The key that prepared a hidden text, with its seat and that seat's group. Empty if the author is unknown.
ALTER TABLE private_texts ADD COLUMN author TEXT NOT NULL DEFAULT '';
ALTER TABLE private_texts ADD COLUMN author_group TEXT NOT NULL DEFAULT '';
ALTER TABLE private_texts ADD COLUMN author_seat INTEGER NOT NULL DEFAULT 0;
-- When a hidden text is deleted, in Unix seconds. 0 if it may have been signed, and so must stay.
ALTER TABLE private_texts ADD COLUMN keep_until INTEGER NOT NULL DEFAULT 0;
-- The register's version when the row was added or published. 0 for a row of an earlier release or from an archive.
ALTER TABLE private_texts ADD COLUMN version INTEGER NOT NULL DEFAULT 0;

CREATE INDEX private_texts_by_version ON private_texts (grp, version);
CREATE INDEX private_files ON private_texts (grp, hidden) WHERE kind = 'file';
CREATE INDEX hidden_texts_by_hash ON private_texts (hash) WHERE hidden = 1;
CREATE INDEX hidden_texts_by_author ON private_texts (author_group, author_seat) WHERE hidden = 1;
CREATE INDEX hidden_texts_to_delete ON private_texts (keep_until) WHERE hidden = 1;

-- How many of the register's versions only added or published texts. After those, a cache reads only the newer rows.
ALTER TABLE registers ADD COLUMN additions INTEGER NOT NULL DEFAULT 0;
-- 1 until the texts of an earlier release have been compared with the chain, and the unsigned ones hidden.
ALTER TABLE registers ADD COLUMN needs_review INTEGER NOT NULL DEFAULT 0;
UPDATE registers SET needs_review = 1;
