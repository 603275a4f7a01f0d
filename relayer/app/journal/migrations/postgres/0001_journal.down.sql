DROP TABLE read_models;
DROP TABLE cursor;
DROP TABLE events;
DROP FUNCTION events_stay;
