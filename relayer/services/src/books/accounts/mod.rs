//! Each member's account: the dues that she owes, her payments and her share capital.
//!
//! Charges and corrections are rows of the table of transfers, and only a later row corrects one. A payment is an item of
//! the books, and counts while the books have it. `ledger` indexes both, `load` keeps that index current, and
//! `obligations` builds each account's obligation from it.
//!
//! An account has its member's number. An invited person has a provisional one, from `books::invited`.

mod billing;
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
mod shared_dues;
mod sharing;
mod store;
mod types;
mod unconfirmed;
mod views;
mod waiting;
mod wording;

pub(crate) use cache::AccountsCache;
pub(super) use corrections::{ImportState, import, import_state};
pub use corrections::{answer_correction, correct};
pub use directory::{Directory, own_accounts};
pub(crate) use dues::latest_rate;
pub use dues::{
    CorrectionChoices, DuesAccounts, accounts_page, arrears_page, correction_choices, has_dues,
    own_dues, set_dues, unused_funds,
};
pub use effects::MAX_PARTS;
pub(crate) use in_use::invited_with_lines;
pub(super) use load::capital_in;
pub(crate) use next_charge::note_next_charges;
pub(crate) use notices::{after_leaving, updates};
pub(super) use notices::{review_tasks, why_import_was_discarded};
pub(super) use obligations::{account_in, payable_dues, take_back, visible_dues};
pub use period_report::dues;
pub(crate) use personal::{erase_reasons, export_lines};
pub use repaying::propose_repayment;
pub(super) use review::protect;
pub use review::{payment, payments_page};
pub(crate) use shared_dues::SharedDues;
pub(crate) use sharing::{current_revision, shared_with};
pub(crate) use store::{export_rows, import_rows, stored_rate};
pub use types::*;
pub use views::{account, account_path, own_views};
pub use waiting::waiting_corrections;
pub(super) use wording::usual_rate;
