//! How a group decides: procedures, content, voting, execution, members, weights, wallets, lists, upgrades, and cw3 and
//! cw4 compatibility.

mod batches;
mod block_start;
mod bounds;
mod content;
mod deciding;
mod executing;
mod interop;
mod lists;
mod members;
mod newcomers;
mod pages;
mod pending;
pub(crate) mod preflight;
mod preflight_actions;
mod procedures;
mod representatives;
mod theft;
mod upgrades;
mod upstream_proposals;
mod vectors;
mod voiding;
mod wallets;
mod weights;

use crate::world::Trio;
