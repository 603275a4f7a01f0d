DROP TABLE votes;
DROP TABLE proposals;
DROP TABLE economic_events;
DROP TABLE shared_resources;
DROP TABLE members;
DROP TABLE cooperatives;
DELETE FROM bookmarks WHERE id = 'projections';
