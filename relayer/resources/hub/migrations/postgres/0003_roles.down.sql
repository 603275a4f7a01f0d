-- The roles stay: other databases of the cluster may use them.
DROP FUNCTION is_in_scope CASCADE;
REVOKE ALL ON ALL TABLES IN SCHEMA public
FROM folkmoot_events, folkmoot_feeds, folkmoot_projections, folkmoot_identity, folkmoot_reader;

DO $$
DECLARE name TEXT;
BEGIN
    FOREACH name IN ARRAY ARRAY['log', 'snapshots', 'member_keys', 'identities', 'refusals',
        'votes', 'proposals', 'economic_events', 'shared_resources', 'members', 'cooperatives'] LOOP
        EXECUTE format('ALTER TABLE %I DISABLE ROW LEVEL SECURITY, NO FORCE ROW LEVEL SECURITY', name);
    END LOOP;
END $$;
