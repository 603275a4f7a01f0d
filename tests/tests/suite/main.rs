//! Runs every story on every host. The tests share one binary, so that they are linked only once.

mod architecture;
mod chain_client;
mod election;
mod fellowship;
mod four_nodes;
mod joint_venture;
mod journal;
mod recording_host;
mod stories;
mod traceability;
mod two_houses;
mod units;
mod wasmd;
