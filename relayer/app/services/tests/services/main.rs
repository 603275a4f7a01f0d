//! Tests the operations on a real site, without going through its pages.
//!
//! Most tests of a rule can start with `DefaultSite::with_club`. `Site` alone suits a test that arranges the chain itself.
#![cfg(test)]

mod bank_account;
mod books;
mod discussion;
mod dues;
mod links;
mod mail;
mod meetings;
mod notices;
mod officers_notices;
mod parts;
mod room;
mod sealing;
mod site;
mod spare_keys;
mod statement_rows;
mod time_zones;
mod transfers;
mod units;
mod unsigned;
mod ventures;
