//! Formats actions, charters, proposals, amounts and times as plain text for members.

mod action;
mod charter;
mod locale;
mod numbers;
mod oversight;
mod proposal;
mod reason;
pub(crate) mod references;
mod sanitize;
mod seat;
mod shell;
mod term;

pub use action::{action_in, adopted_document, bylaws};
pub use charter::{charter, other_deciders, procedure, rules, section};
pub use locale::{denominations, locale, use_denominations};
pub use numbers::{coins, count, instant, sums, treasury, until};
pub use oversight::house;
pub use proposal::{
    choices, describe_roll_up, numbered_title, outcome, proposal_title, proposal_title_in, status,
    tally,
};
pub use reason::{as_sentence, contract_reason, plain_reason};
pub use references::title_with;
pub use sanitize::{inline_text, line, sanitized, text};
pub use seat::{claimant, seat, uplink};
pub use shell::shell_word;
pub use term::term;
