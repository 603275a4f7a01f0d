//! End-to-end tests of the `folkmoot` binary, run as a child process against its own embedded chain. The harness is in
//! `cli/harness.rs`.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

#[path = "../../core/wallets/tests/doubles/mod.rs"]
mod doubles;

mod cli {
    mod backup;
    mod barbecue;
    mod charters;
    mod coin_names;
    mod commons;
    mod connection_words;
    mod count;
    mod demo;
    mod demo_site;
    mod deploy;
    mod elections;
    mod ethereum_keys;
    mod example;
    #[cfg(unix)]
    mod file_owners;
    mod founding;
    mod groups_of_groups;
    pub mod harness;
    mod input;
    mod invitations;
    mod joint_venture;
    mod keys;
    mod lists;
    mod localnet;
    mod low_shares;
    mod members;
    mod names;
    mod network;
    mod node_choice;
    mod offline;
    pub mod operator;
    mod orders;
    mod other_sites;
    mod oversight;
    mod partner_links;
    mod payment_details;
    mod platforms;
    mod preflight;
    mod private_by_default;
    mod private_groups;
    mod proposals;
    mod public_chain;
    mod queries;
    mod receipts;
    mod recovery;
    pub mod relay;
    mod relay_control;
    mod relay_missed;
    mod relayers_home;
    mod releases;
    mod serve;
    mod subgroups;
    mod test_accounts;
    mod traces;
    mod treasury;
    mod units;
    mod vote_prediction;
}
