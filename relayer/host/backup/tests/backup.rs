//! Backup and restore of real files and databases. The command line's tests restore a running relayer.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

mod backup {
    mod daily;
    mod damage;
    mod migrations;
    mod offsite;
    mod postgres;
    mod round_trip;
    mod site;
    mod stamps;
    mod units;
}
