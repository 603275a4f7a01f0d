//! Tests of the embedded chain, through the interfaces that a node offers.
#![cfg(test)]

mod ante;
mod common;
mod contracts;
mod hosting;
mod modes;
mod public;
mod rpc;
mod socket;
mod time;
mod transactions;
