//! Bylaws, elections and secret ballots.

mod coop;
mod open;
mod secret;
