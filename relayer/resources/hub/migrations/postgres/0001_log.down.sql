DROP TABLE log;
DROP TABLE snapshots;
DROP TABLE bookmarks;
DROP TABLE member_keys;
DROP TABLE identities;
DROP TABLE refusals;
DROP FUNCTION log_stays;
