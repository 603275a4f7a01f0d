//! Tests the rules with tables, scenarios and a slow model, and their wire formats with golden vectors.
#![expect(clippy::unwrap_used, reason = "helpers of tests")]

mod absence;
mod address;
mod canonical;
mod consent;
mod cycles;
mod deciding;
mod failures;
mod model;
mod numbers;
mod properties;
mod reviews;
mod signed;
mod small_groups;
mod split;
mod story;
mod stricter;
mod table;
mod texts;
mod thresholds;
mod timing;
mod upstream_votes;
mod vectors;
mod wallets;
mod wire;
