-- The members' keys that have been used at a new address. The rows are deleted when the host ends the former address.
CREATE TABLE moved_keys (
    wallet TEXT PRIMARY KEY,
    -- The site's address at that time. After another change, the member has to move again.
    origin TEXT NOT NULL
);
