//! A group's books: income, payments, debts between groups, joint books and the bank's statement.
//!
//! The contract keeps the balance and enforces the rules. Names, descriptions and receipts are private records, which
//! the chain refers to by hash. `access` says who may do what, and `custody` whose bank account holds the money.

mod access;
mod after_restore;
pub mod bank_details;
mod confirmation;
mod custody;
mod debts;
mod decisions;
mod dues;
mod entries;
pub mod funding;
mod handovers;
mod income;
mod input;
mod ledger;
mod lines;
mod matching;
mod names;
mod payments;
mod position;
mod reconcile;
mod records;
mod request;
pub mod routes;
mod shares;
mod statement;
mod status;
mod store;
mod tasks;
mod transfers;
mod types;

pub use access::{denom, require_recorder, require_running, require_statement};
pub use debts::{record_debt, unconfirmed_payments};
pub use decisions::{decision, partners_denom, propose};
pub use dues::dues;
pub use entries::{confirm_entry, discard_entry};
pub use handovers::accept_handover;
pub use income::{record_income, reverse_income, reversible, reversible_page};
pub use input::{MAX_DETAILS, MAX_RECEIPT, MAX_TEXT, date_of, past_date};
pub use ledger::{ledger, ledger_page};
pub use lines::{Line, in_force, itemise, latest_lines};
pub use names::member_name;
pub use payments::{is_unpaid, mark_paid, receipt, require_payer};
pub use reconcile::record_missing;
pub use records::Payment;
pub use request::{
    allowances, can_pay_group, erase_payee_names, payment_proposal, request_payment,
};
pub use shares::{consequences, joint_summary, partners};
pub use statement::{UNREADABLE_STATEMENT, import_statement};
pub use status::{released_status, status};
pub use tasks::{Task, TaskKind, tasks};
pub use types::*;
