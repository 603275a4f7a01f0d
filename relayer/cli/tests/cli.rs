//! End-to-end tests of the `folkmoot` binary, run as a child process against its own embedded chain. The harness is in
//! `cli/program.rs`.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

#[path = "../../wallets/tests/doubles/mod.rs"]
mod doubles;

mod cli {
    mod backup;
    mod cells;
    mod charters;
    mod commons;
    mod demo;
    mod deploy;
    mod ethereum_keys;
    mod example;
    mod founding;
    mod input;
    mod joint_venture;
    mod keys;
    mod lists;
    mod localnet;
    mod members;
    mod names;
    mod network;
    mod offline;
    pub mod operator;
    mod orders;
    mod oversight;
    pub mod program;
    mod proposals;
    mod public_chain;
    mod reading;
    mod recovery;
    pub mod relay;
    mod relay_control;
    mod releases;
    mod serve;
    mod traces;
    mod treasury;
    mod vote_prediction;
}
