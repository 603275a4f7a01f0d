//! Internal: private items that the integration tests check directly.

pub use crate::archive::scanner::{Part, Scanner};
pub use crate::books::claims_cache::ClaimsCache;
pub use crate::notices::summary_day::SummaryDay;
pub use crate::register::cache::CAPACITY;
pub use crate::register::snapshot::StoredText;
pub use crate::ventures::forwarding::answer::fit_terms;
