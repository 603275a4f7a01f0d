DROP TABLE read_models;
DROP TABLE cursor;
DROP TABLE events;
