//! A group's dues: the rates, the bills, and the payments against them.

pub(crate) mod bills;
pub(super) mod listed_rates;
pub(super) mod obligations;
pub(super) mod period_report;
pub(super) mod review;
pub(super) mod settings;
pub(super) mod venture_dues;
