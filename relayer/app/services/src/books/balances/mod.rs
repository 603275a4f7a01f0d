//! Each partner's balance with a joint venture, in which money counts by its date.
//!
//! The venture's site reads the `facts`, has `folkmoot_balance` divide the periods again, and turns the differences
//! into one debt for each partner in `netting`. Other sites get the result. `obligations` lists it on every site.

pub(super) mod advances;
pub(crate) mod cache;
pub(crate) mod claim;
pub(super) mod corrections;
mod earlier_receipts;
mod facts;
pub(crate) mod load;
mod netting;
pub(super) mod notes;
pub(super) mod obligations;
mod origins;
mod released_claims;
pub mod routes;
mod sides;
pub(super) mod timeline;
pub(crate) mod types;
pub(super) mod unbooked;
mod upgrade;
mod view;

pub use corrections::correct_books;
pub(crate) use corrections::require_free_shares;
pub use notes::path;
pub use timeline::has_balances;
pub use view::{
    BalanceLine, BooksCorrection, LateEntry, PartnerBalance, VentureBalances, confirm_debt, view,
};
