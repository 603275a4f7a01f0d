//! Tests the rules with tables, scenarios and a slow model, and their wire formats with golden vectors.
#![expect(clippy::unwrap_used, reason = "helpers of tests")]

mod above;
mod absence;
mod address;
mod canonical;
mod consent;
mod cycles;
mod deciding;
mod failures;
mod few;
mod model;
mod numbers;
mod properties;
mod reviews;
mod signed;
mod split;
mod story;
mod stricter;
mod table;
mod texts;
mod thresholds;
mod timing;
mod vectors;
mod wallets;
mod wire;
