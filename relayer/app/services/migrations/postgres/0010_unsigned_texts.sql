-- The changes of SQLite's migration for unsigned texts, which describes the columns.

ALTER TABLE private_texts ADD COLUMN hidden BIGINT NOT NULL DEFAULT 0;
ALTER TABLE private_texts ADD COLUMN author TEXT NOT NULL DEFAULT '';
ALTER TABLE private_texts ADD COLUMN author_group TEXT NOT NULL DEFAULT '';
ALTER TABLE private_texts ADD COLUMN author_seat BIGINT NOT NULL DEFAULT 0;
ALTER TABLE private_texts ADD COLUMN keep_until BIGINT NOT NULL DEFAULT 0;
ALTER TABLE private_texts ADD COLUMN version BIGINT NOT NULL DEFAULT 0;

CREATE INDEX private_texts_by_version ON private_texts (grp, version);
CREATE INDEX private_files ON private_texts (grp, hidden) WHERE kind = 'file';
CREATE INDEX hidden_texts_by_hash ON private_texts (hash) WHERE hidden = 1;
CREATE INDEX hidden_texts_by_author ON private_texts (author_group, author_seat) WHERE hidden = 1;
CREATE INDEX hidden_texts_to_delete ON private_texts (keep_until) WHERE hidden = 1;

ALTER TABLE registers ADD COLUMN additions BIGINT NOT NULL DEFAULT 0;
ALTER TABLE registers ADD COLUMN needs_review BIGINT NOT NULL DEFAULT 0;
UPDATE registers SET needs_review = 1;
