//! A group's books: income, payments, debts between groups, joint books and the bank's statement.
//!
//! The contract keeps the balance and enforces the rules. Names, descriptions and receipts are private records, which
//! the chain refers to by hash. `access` says who may do what, and `custody` whose bank account holds the money.
//! Only `movements` reads the journal's list of movements.
//! `obligations` lists who owes what, and `transfers` stores what has really moved at the bank.

mod access;
pub mod accounts;
mod after_restore;
mod amounts;
mod announcements;
mod balance;
pub mod bank_account;
mod bank_balances;
pub mod bank_details;
pub mod bank_ledger;
mod cancellable;
mod cancellations;
mod cancelling;
mod claims;
pub(crate) mod claims_cache;
mod committee_returns;
mod confirmation;
mod custody;
pub(crate) mod dated;
mod debts;
mod decisions;
mod differences;
mod discards;
mod doubts;
mod dues_reference;
mod entries;
mod expected;
pub mod former;
pub mod funding;
mod group_payment;
mod handover_steps;
mod handovers;
mod holder_evidence;
mod iban;
mod import;
mod income;
mod input;
pub(crate) mod invited;
pub(crate) mod key;
mod late_entries;
mod late_gains;
pub(crate) mod late_money;
mod ledger;
mod ledger_index;
mod lines;
mod loss_limit;
mod lost;
mod matching;
mod movements;
mod names;
mod obligation;
mod obligation_types;
mod obligation_views;
mod obligations;
pub mod opening;
mod parts;
mod payee_seat;
mod payer;
mod payment_selection;
mod payments;
mod periods;
mod position;
mod previews;
mod ratio;
mod reconcile;
mod records;
mod repeats;
mod report;
mod report_bank;
mod request;
mod review;
pub mod routes;
mod second_member;
mod set_off;
mod settlement_notes;
mod shares;
mod side;
mod statement;
mod statement_types;
mod status;
mod store;
mod suggestions;
mod tasks;
pub mod to_check;
mod transfer_cache;
mod transfer_steps;
pub(crate) mod transfers;
mod types;
mod updates;

pub use access::{denom, require_recorder, require_running, require_statement};
pub use accounts::has_dues;
pub use accounts::{
    DuesAccount, DuesRate, DuesTerms, Frequency, NewDues, OwnDues, arrears_page, own_dues, set_dues,
};
pub use announcements::announcements;
pub use cancelling::{
    cancel_own, cancellation_notices, is_payment_cancelled, propose_cancellation, return_payment,
};
pub use debts::{record_debt, unconfirmed_payments};
pub(crate) use decisions::titled;
pub use decisions::{decision, partners_denom, propose};
pub use differences::{enter_difference, propose_paying_claim, propose_write_off};
pub use discards::discard_with_reason;
pub use entries::{confirm_entry, discard_entry};
pub use handover_steps::accept_handover;
pub use import::{UNREADABLE_STATEMENT, correct_reading, import_statement};
pub use income::{record_charge, record_income, reverse_income, reversible, reversible_page};
pub(crate) use input::check_line;
pub use input::{MAX_DETAILS, MAX_RECEIPT, MAX_TEXT, date_of, iban_fault, past_date};
pub use ledger::{ledger, ledger_page};
pub use lines::{Line, itemise, latest_lines};
pub(crate) use movements::ENTRY;
pub use names::member_name;
pub use obligation_types::*;
pub use obligation_views::{obligation_path, obligation_view, obligations_page};
pub(crate) use obligations::has_to_transfer;
pub use parts::joint_summary;
pub(crate) use payee_seat::{is_payee_seat, payee_name_of};
pub use payments::{is_unpaid, mark_paid, receipt, require_payer};
pub use periods::awaits_holder;
pub use previews::consequences;
pub(crate) use ratio::newcomer_fraction;
pub use records::Payment;
pub(crate) use records::names_payer;
pub use report::{
    FinancialYear, ReportMonth, ReportQuery, ReportRow, YearReport, current_year_start,
    may_set_year, set_financial_year, year_report,
};
pub use report_bank::{BankPosition, StatementCheck};
pub use request::{
    allowances, can_pay_group, erase_payee_names, payment_proposal, receipt_warning,
    request_payment,
};
pub use review::{held_ventures, record_rows, statement_view, update_row};
pub use shares::partners;
pub(crate) use side::written_off;
pub use statement_types::*;
pub use status::{Status, held_balances, released_status, status};
pub(crate) use store::Setting;
pub use tasks::tasks;
pub(crate) use transfer_cache::transfers_of;
pub use transfer_steps::update_transfers;
pub use types::*;
pub(crate) use updates::new_debts;
pub use updates::updates;
