-- A job that missed its deadline has a state of its own.
ALTER TABLE duties DROP CONSTRAINT duties_state_check;
ALTER TABLE duties ADD CONSTRAINT duties_state_check CHECK (state IN ('planned', 'running', 'done', 'failed', 'missed'));
UPDATE duties SET state = 'missed' WHERE state = 'failed' AND missed_at IS NOT NULL;
