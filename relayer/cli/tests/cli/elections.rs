//! Bylaws, elections and secret ballots.

mod carry;
mod changes;
mod coop;
mod founding;
mod minutes;
mod open;
mod privacy;
mod secret;
mod unknown_box;
