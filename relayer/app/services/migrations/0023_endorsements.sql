-- Each member's answer to a step in the books that needs a second member.
CREATE TABLE endorsements (
    grp TEXT NOT NULL,
    subject TEXT NOT NULL,
    seat INTEGER NOT NULL,
    -- 1 for an objection.
    objects INTEGER NOT NULL,
    -- By the chain's clock.
    at INTEGER NOT NULL,
    -- When it suffices without a second member, or 0 for never. The group's size at the time decides that.
    suffices_at INTEGER NOT NULL,
    -- The signed text and its signatures as JSON, or empty.
    proof TEXT NOT NULL,
    PRIMARY KEY (grp, subject, seat)
);

-- Only the recount of joint decisions read these. The payments that it approved stay approved.
DELETE FROM link_evidence WHERE kind IN ('decision', 'unconfirmed', 'return');
