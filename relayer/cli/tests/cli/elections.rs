//! Bylaws, elections and secret ballots.

mod carry;
mod coop;
mod founding;
mod open;
mod secret;
mod unknown_box;
