-- Periods that were lost by restoring a backup, in Unix seconds.
CREATE TABLE restores (
    backup_at INTEGER NOT NULL,
    restored_at INTEGER NOT NULL,
    -- whether the chain was restored too, so that votes and payments were lost
    has_chain INTEGER NOT NULL
) STRICT;
