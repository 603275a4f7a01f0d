-- A role for each service. Roles belong to the cluster, so another database may have made them, even at this moment.
DO $$
DECLARE name TEXT;
BEGIN
    FOREACH name IN ARRAY ARRAY['folkmoot_events', 'folkmoot_feeds', 'folkmoot_projections', 'folkmoot_identity', 'folkmoot_reader'] LOOP
        BEGIN
            IF to_regrole(name) IS NULL THEN EXECUTE format('CREATE ROLE %I NOLOGIN', name); END IF;
            EXECUTE format('GRANT %I TO CURRENT_USER', name);
        EXCEPTION WHEN duplicate_object OR unique_violation THEN NULL;
        END;
    END LOOP;
END $$;

GRANT SELECT, INSERT ON log TO folkmoot_events;
GRANT SELECT, INSERT, UPDATE ON snapshots TO folkmoot_events;
GRANT SELECT ON log TO folkmoot_feeds, folkmoot_reader;
GRANT SELECT, INSERT, UPDATE, DELETE ON bookmarks, votes, proposals, economic_events, shared_resources, members, cooperatives
TO folkmoot_projections;
GRANT SELECT ON votes, proposals, economic_events, shared_resources, members, cooperatives TO folkmoot_reader;
GRANT SELECT, INSERT, UPDATE, DELETE ON member_keys, identities, refusals TO folkmoot_identity;

-- `folkmoot.scope` is a cooperative's id, or `server` for work that is done for all of them. Without it there are no rows.
CREATE FUNCTION is_in_scope(readers TEXT) RETURNS BOOLEAN LANGUAGE sql STABLE
RETURN CASE coalesce(current_setting('folkmoot.scope', true), '')
    WHEN 'server' THEN current_user <> 'folkmoot_reader'
    WHEN '' THEN false
    ELSE readers = '*' OR current_setting('folkmoot.scope', true) = ANY (string_to_array(readers, ' '))
END;

DO $$
DECLARE name TEXT;
BEGIN
    FOREACH name IN ARRAY ARRAY['log', 'snapshots', 'member_keys', 'identities', 'refusals',
        'votes', 'proposals', 'economic_events', 'shared_resources', 'members', 'cooperatives'] LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY', name);
        EXECUTE format('CREATE POLICY in_scope ON %I USING (is_in_scope(readers))', name);
    END LOOP;
END $$;
