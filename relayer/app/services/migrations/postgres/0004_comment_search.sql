-- A comment's search terms, separated by spaces. NULL until a search has indexed the comment.
ALTER TABLE posts ADD COLUMN terms TEXT;
CREATE INDEX unindexed_comments ON posts (grp) WHERE terms IS NULL AND kind = 'remark' AND text != '';
CREATE INDEX post_terms ON posts USING gin (array_to_tsvector(string_to_array(terms, ' ')));

CREATE FUNCTION clear_terms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    new.terms := NULL;
    RETURN new;
END
$$;
CREATE TRIGGER text_changed BEFORE UPDATE OF text ON posts FOR EACH ROW EXECUTE FUNCTION clear_terms();
