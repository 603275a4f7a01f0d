-- A comment's search terms, separated by spaces. NULL until a search has indexed the comment.
ALTER TABLE posts ADD COLUMN terms TEXT;
CREATE INDEX unindexed_comments ON posts (grp) WHERE terms IS NULL AND kind = 'remark' AND text != '';

CREATE VIRTUAL TABLE post_terms USING fts5 (terms, content = '', detail = none, tokenize = 'ascii');
-- Without this, a deleted comment's terms would stay in the file until the index is next merged.
INSERT INTO post_terms (post_terms, rank) VALUES ('secure-delete', 1);

CREATE TRIGGER terms_changed AFTER UPDATE OF terms ON posts BEGIN
    INSERT INTO post_terms (post_terms, rowid, terms) SELECT 'delete', old.id, old.terms WHERE old.terms IS NOT NULL;
    INSERT INTO post_terms (rowid, terms) SELECT new.id, new.terms WHERE new.terms IS NOT NULL;
END;

CREATE TRIGGER text_changed AFTER UPDATE OF text ON posts BEGIN
    UPDATE posts SET terms = NULL WHERE id = new.id;
END;
