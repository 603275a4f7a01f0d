//! The steps that members take in joint books: decisions, handovers, checks and corrections.

pub(crate) mod corrections;
pub(super) mod decisions;
pub(crate) mod figures;
pub(super) mod handover_steps;
pub mod routes;
pub mod to_check;
mod view;

pub use corrections::correct_books;
pub use view::{
    BalanceLine, BooksCorrection, LateEntry, PartnerBalance, VentureBalances, confirm_debt, view,
};
