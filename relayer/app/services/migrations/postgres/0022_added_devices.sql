-- The keys that members have chosen to add to their own seats. Mail follows these pairs when one key is removed.
CREATE TABLE added_devices (
    grp TEXT NOT NULL,
    seat BIGINT NOT NULL,
    wallet TEXT NOT NULL,
    approved_by TEXT NOT NULL,
    at BIGINT NOT NULL,
    is_open BIGINT NOT NULL,
    was_added BIGINT NOT NULL DEFAULT 0,
    PRIMARY KEY (wallet, approved_by, grp)
);
CREATE INDEX added_devices_by_approver ON added_devices (approved_by);
CREATE INDEX added_devices_by_seat ON added_devices (grp, seat);
