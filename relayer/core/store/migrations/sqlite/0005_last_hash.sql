-- The hash of the last block that was read: by it the chain is known again.
ALTER TABLE cursors ADD COLUMN last_hash TEXT;
