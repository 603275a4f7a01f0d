//! Each member's account, as she and the officers see it. It also exports `account_lines`, `corrections` and `dues`.
//!
//! An account has its member's seat as its number, or the number of her entry on the list until she signs in.

mod notices;
mod personal;
mod repaying;
pub mod routes;
mod sharing;
mod totals;
mod views;

pub use super::account_lines::directory::{Directory, own_accounts};
pub use super::account_lines::effects::MAX_PARTS;
pub(crate) use super::account_lines::received::SharedDues;
pub(crate) use super::account_lines::store::{export_rows, import_rows, stored_rate};
pub use super::account_lines::types::*;
pub(super) use super::account_lines::wording::usual_rate;
pub use super::corrections::listed::balance_in_words;
pub(crate) use super::corrections::listed::{draft_missed_dues, invited_with_lines, with_lines};
pub use super::corrections::listed_differences::{Difference, differences, draft_differences};
pub use super::corrections::listed_dues::{
    RateDifference, draft_rates, next_period, rate_differences,
};
pub(super) use super::corrections::steps::{ImportState, import, import_state};
pub use super::corrections::steps::{answer_correction, correct};
pub use super::corrections::waiting::waiting_corrections;
pub(crate) use super::dues::bills::{Bill, bills, last_charge_on_paper};
pub(super) use super::dues::listed_rates::set_listed_rates;
pub(super) use super::dues::obligations::{account_in, payable_dues, take_back, visible_dues};
pub use super::dues::period_report::dues;
pub use super::dues::review::{payment, payments_page};
pub use super::dues::settings::{
    CorrectionChoices, DuesAccounts, accounts_page, arrears_page, correction_choices, has_dues,
    own_dues, set_dues, unused_funds,
};
pub(crate) use super::dues::settings::{latest_rate, rate_set_at};
pub(crate) use super::dues::venture_dues::unpaid_by;
pub(crate) use notices::{after_leaving, note_next_charges, updates};
pub(super) use notices::{credited_since, review_tasks, why_import_was_discarded};
pub(crate) use personal::{erase_reasons, export_lines};
pub use repaying::propose_repayment;
pub(super) use repaying::{repaid_fund, repayment_warning};
pub(crate) use sharing::{current_revision, shared_with};
pub(super) use totals::{Credits, balances_elsewhere};
pub use views::{account, account_path, own_views};
