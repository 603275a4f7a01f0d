//! Tests groups against third-party contracts, both well-behaved and hostile, on wasmd, where gas is metered for real.
//! `scripts/neighbours-wasmd` starts the network and runs these tests.

mod above;
mod below;
mod chain;
mod groups;
mod hostile;
mod largest;
mod published;
mod tools;
