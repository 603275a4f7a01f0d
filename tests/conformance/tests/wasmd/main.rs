//! Sends the same requests to the embedded chain and to wasmd. The responses must have the same shape, unless
//! [`differences`] gives a reason. These tests need wasmd, so run them with `scripts/wasmd-tests`.

mod differences;
mod methods;
mod queries;
mod socket;
mod transactions;
mod world;
