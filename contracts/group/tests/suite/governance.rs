//! How a group decides: procedures, content, voting, execution, members, weights, wallets, lists, upgrades, and cw3 and
//! cw4 compatibility.

mod above;
mod content;
mod deciding;
mod endings;
mod executing;
mod foreseen;
mod foresight;
mod instant;
mod interop;
mod lists;
mod members;
mod newcomers;
mod pages;
mod pending;
mod procedures;
mod representatives;
mod theft;
mod upgrades;
mod vectors;
mod voiding;
mod wallets;
mod weights;

use crate::world::Trio;
