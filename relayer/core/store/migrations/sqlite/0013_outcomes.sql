-- What became of the job, as a sentence for the operator.
ALTER TABLE duties ADD COLUMN outcome TEXT;
-- When the relayer found that the job had missed its deadline. Such a job stays failed, and is never deleted.
ALTER TABLE duties ADD COLUMN missed_at INTEGER;
