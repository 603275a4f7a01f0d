//! Tests of single functions and types.

mod client_address;
mod home_folder;
mod log;
