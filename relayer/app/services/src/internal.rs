//! Private items that the integration tests check directly.

pub use crate::base::register::cache::CAPACITY;
pub use crate::base::register::snapshot::StoredText;
pub use crate::books::balances::load::BalancesCache;
pub use crate::governance::ventures::forwarding::answer::fit_terms;
pub use crate::overview::archive::scanner::{Part, Scanner};
pub use crate::overview::notices::summary_day::SummaryDay;
