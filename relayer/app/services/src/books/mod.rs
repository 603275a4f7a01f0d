//! A group's books: income, payments, debts between groups, joint books and the bank's statement.
//!
//! The contract keeps the balance and enforces the rules. Names, descriptions and receipts are private records, which
//! the chain refers to by hash. Each folder has one topic, and imports only the folders before it in
//! `scripts/xtask/src/tidy/layers.rs`. Only `history::movements` reads the journal's list of movements.

pub(crate) mod account_lines;
pub mod accounts;
pub mod balances;
pub mod bank_account;
pub(crate) mod bank_transfers;
pub(crate) mod common;
mod corrections;
mod debts;
mod dues;
pub mod funding;
pub(crate) mod history;
mod joint;
pub mod joint_steps;
mod ledger;
mod obligations;
mod payments;
mod recording;
mod reports;
pub mod routes;
mod statements;
mod views;

pub use crate::base::member_names::member_name;
pub use accounts::{
    DuesAccount, DuesRate, DuesTerms, Frequency, NewDues, OwnDues, arrears_page, has_dues,
    own_dues, set_dues,
};
pub use balances::former;
pub(crate) use bank_transfers::side::written_off;
pub use bank_transfers::types::*;
pub use common::access::{denom, require_recorder, require_running, require_statement};
pub use common::category::{Category, LedgerPart, ReportRow};
pub use common::decisions::propose;
pub(crate) use common::decisions::titled;
pub use common::dues_reference::printed as printed_reference;
pub(crate) use common::input::check_line;
pub use common::input::{
    MAX_DETAILS, MAX_RECEIPT, MAX_TEXT, date_of, first_day_of_dues, iban_fault, past_date,
};
pub(crate) use common::store::Setting;
pub use common::types::*;
pub use common::unreadable;
pub(crate) use debts::list::has_to_transfer;
pub use debts::transfer_steps::update_transfers;
pub use debts::views::{obligation_path, obligation_view, obligations_page};
pub(crate) use history::movements::{ENTRY, movements_for, names_partner};
pub use history::periods::awaits_holder;
pub(crate) use history::periods::newcomer_fraction;
pub use joint::shares::partners;
pub use joint_steps::decisions::{decision, partners_denom};
pub use joint_steps::figures::{Available, available, joint_summary, unpaid, waiting};
pub use joint_steps::handover_steps::accept_handover;
pub use joint_steps::to_check;
pub use ledger::lines::{Line, latest_lines};
pub use ledger::opening_entry;
pub(crate) use ledger::payee_seat::{is_payee_seat, payee_name_of};
pub(crate) use ledger::records::names_payer;
pub use ledger::records::{Party, Payment};
pub use obligations::adjustment::describe_adjustment;
pub use payments::bank_details;
pub use payments::cancelling::{
    cancel_own, cancellation_notices, is_payment_cancelled, propose_cancellation, return_payment,
};
pub use payments::debts::{preview_debt, record_debt, unconfirmed_payments};
pub use payments::paying::{mark_paid, receipt, require_payer};
pub(crate) use payments::request::erase_payee_names;
pub use payments::request::{allowances, payment_proposal, receipt_warning, request_payment};
pub use payments::states::has_payments;
pub(crate) use payments::states::load_payment_states;
pub use payments::under_review::{summary_for_other_sites, vetoed_before};
pub use recording::differences::{enter_difference, propose_paying_claim, propose_write_off};
pub use recording::discards::discard_with_reason;
pub use recording::entries::{confirm_entry, discard_entry};
pub use recording::income::{
    record_charge, record_income, reverse_income, reversible, reversible_page,
};
pub use recording::opening;
pub use reports::bank_ledger;
pub use reports::bank_position::{BankPosition, StatementCheck};
pub use reports::ledger::{ledger, ledger_page};
pub use reports::position::Position;
pub use reports::year::{
    FinancialYear, ReportMonth, ReportQuery, YearReport, current_year_start, may_set_year,
    set_financial_year, year_report,
};
pub use statements::import::{UNREADABLE_STATEMENT, correct_reading, import_statement};
pub use statements::review::{held_ventures, record_rows, statement_view, update_row};
pub use statements::types::*;
pub use views::announcements::announcements;
pub(crate) use views::duplicates::{check_new_entry, check_new_payments};
pub(crate) use views::plain_income;
pub use views::previews::{
    FoundingShare, Outlook, consequences, founding_shares, outlook, unpaid_dues,
};
pub use views::status::{Status, held_balances, status};
pub use views::task_details::row_name;
pub use views::tasks::tasks;
pub(crate) use views::updates::new_debts;
pub use views::updates::updates;
