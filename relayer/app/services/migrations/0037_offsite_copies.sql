-- The public half of the restore code, and the copies that were encrypted to it. Times are by the server's clock.
CREATE TABLE offsite_copies (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    -- An age recipient.
    recipient TEXT NOT NULL,
    -- The code's last characters, by which its holder tells it from an earlier one.
    code_ending TEXT NOT NULL,
    code_saved_at INTEGER NOT NULL,
    -- The host who has the code. Empty if it was last shown or entered on the server, and NULL if nobody is known to have it.
    holder TEXT,
    next_mail_at INTEGER NOT NULL DEFAULT 0,
    mail_outcome TEXT NOT NULL DEFAULT '',
    -- A fingerprint is a hash of the site's data when a copy was made.
    mailed_fingerprint TEXT NOT NULL DEFAULT '',
    -- When the last complete copy was mailed or downloaded, or 0.
    complete_at INTEGER NOT NULL DEFAULT 0,
    complete_fingerprint TEXT NOT NULL DEFAULT ''
);
