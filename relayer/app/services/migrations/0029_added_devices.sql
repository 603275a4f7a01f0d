-- The keys that members have chosen to add to their own seats. Mail follows these pairs when one key is removed.
CREATE TABLE added_devices (
    grp TEXT NOT NULL,
    seat INTEGER NOT NULL,
    wallet TEXT NOT NULL,
    approved_by TEXT NOT NULL,
    at INTEGER NOT NULL,
    is_open INTEGER NOT NULL,
    was_added INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (wallet, approved_by, grp)
);
CREATE INDEX added_devices_by_approver ON added_devices (approved_by);
CREATE INDEX added_devices_by_seat ON added_devices (grp, seat);
