-- One row for each list in `invitees`.
CREATE TABLE invitation_lists (
    grp TEXT NOT NULL,
    list TEXT NOT NULL,
    -- The member who stored the list, or 0.
    author BIGINT NOT NULL DEFAULT 0,
    -- When the list is deleted unless a proposal or a batch refers to it, in Unix seconds. 0 once one does.
    sign_by BIGINT NOT NULL DEFAULT 0,
    -- Raised by every change to the list's rows or keys, so that each process can cache them.
    version BIGINT NOT NULL DEFAULT 1,
    PRIMARY KEY (grp, list)
);

-- Rows are kept for 180 days, so this is at least two days after the list was made.
INSERT INTO invitation_lists (grp, list, sign_by)
SELECT grp, list, max(keep_until) - 178 * 86400 FROM invitees WHERE keep_until > 178 * 86400 GROUP BY grp, list;

CREATE INDEX invitees_by_email ON invitees (grp, lower(email));
