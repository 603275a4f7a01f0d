//! Reads a bank statement. Banks agree on no layout, so columns are found by their headings and by what they hold.
//!
//! A reading is checked against the running balance, the currency and the order of dates.

mod account_rows;
mod accounts;
mod balance;
mod camt;
mod columns;
mod context;
mod currency;
pub(crate) mod dates;
mod layout;
mod money;
mod mt940;
mod ofx;
mod outcome;
mod pending;
mod profile;
mod reader;
mod rows;
mod selection;
mod settled;
mod signs;
mod size;
mod table;
mod tabular;
mod vocabulary;
mod zipped;

pub use layout::{DateOrder, Fees, Layout, Meaning, Role, Signs};
pub use outcome::Transaction;
pub use outcome::{
    Column, Doubt, Format, LeftOut, Outcome, Question, REFERENCE_LABEL, ReadError, Reading, Reason,
    Settled, UnsignedRow,
};
pub use reader::Reader;
