//! Each member's account: the dues that she owes, her payments and her share capital.
//!
//! Charges and corrections are lines in `account_lines`, and only a later row corrects one. A payment is an item of
//! the books, and counts while the books have it. `ledger` indexes both, `load` keeps that index current, and
//! `obligations` builds each account's obligation from it.
//!
//! An account has its member's seat as its number, or the number of her entry on the list until she signs in.

mod billing;
mod bills;
mod cache;
mod corrections;
mod directory;
mod dues;
pub mod dues_cache;
pub(super) mod dues_reference;
mod effects;
mod in_use;
mod item;
mod ledger;
mod line;
mod listed;
mod listed_amounts;
mod listed_differences;
mod listed_rates;
mod load;
mod next_charge;
mod notices;
mod obligations;
mod opening;
mod period;
mod period_report;
mod personal;
mod preview;
mod rates;
mod reading;
mod received;
mod repaying;
mod review;
pub mod routes;
mod row;
mod shared_dues;
mod sharing;
mod store;
mod totals;
mod types;
mod unconfirmed;
mod venture_dues;
mod views;
mod waiting;
mod wording;

pub(crate) use bills::{Bill, bills, last_charge_on_paper};
pub(crate) use cache::AccountsCache;
pub(super) use corrections::{ImportState, import, import_state};
pub use corrections::{answer_correction, correct};
pub use directory::{Directory, own_accounts};
pub use dues::{
    CorrectionChoices, DuesAccounts, accounts_page, arrears_page, correction_choices, has_dues,
    own_dues, set_dues, unused_funds,
};
pub(crate) use dues::{latest_rate, rate_set_at};
pub use effects::MAX_PARTS;
pub(crate) use in_use::invited_with_lines;
pub use listed::balance_in_words;
pub(crate) use listed::{draft_missed_dues, with_lines};
pub use listed_differences::{Difference, differences, draft_differences};
pub(super) use listed_rates::set_listed_rates;
pub(crate) use next_charge::note_next_charges;
pub(crate) use notices::{after_leaving, updates};
pub(super) use notices::{credited_since, review_tasks, why_import_was_discarded};
pub(super) use obligations::{account_in, payable_dues, take_back, visible_dues};
pub use period_report::dues;
pub(crate) use personal::{erase_reasons, export_lines};
pub use repaying::propose_repayment;
pub(super) use repaying::{repaid_fund, repayment_warning};
pub(super) use review::protect;
pub use review::{payment, payments_page};
pub(crate) use shared_dues::SharedDues;
pub(crate) use sharing::{current_revision, shared_with};
pub use store::unpack_lines;
pub(crate) use store::{export_rows, import_rows, stored_rate};
pub(super) use totals::{Credits, balances_elsewhere};
pub use types::*;
pub(crate) use venture_dues::unpaid_by;
pub use views::{account, account_path, own_views};
pub use waiting::waiting_corrections;
pub(super) use wording::usual_rate;
