-- Tries in a row that were paid for and left the duty undone: they decide how long the next one waits.
ALTER TABLE duties ADD COLUMN failures INTEGER NOT NULL DEFAULT 0;
-- Whether a simulation tells if the next one would be in vain as well.
ALTER TABLE duties ADD COLUMN foreseen INTEGER NOT NULL DEFAULT 0;
