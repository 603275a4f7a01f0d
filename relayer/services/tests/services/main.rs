//! Tests the operations on a real chain, journal and database, without a web server.
#![cfg(test)]

mod discussion;
mod links;
mod sealing;
mod site;
mod unsigned;
