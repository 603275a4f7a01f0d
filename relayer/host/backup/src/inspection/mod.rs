//! Finds the files and databases of a site that are lost, damaged, out of date or another site's.
//!
//! An empty or older database is valid in itself, so each is compared with the site's record of how it last saw them.

mod databases;
mod examination;
mod problem;
mod rebuild;
mod record;
mod stamps;

pub use databases::Depth;
pub(crate) use databases::migration_state;
pub use examination::{Inspection, inspect};
pub use problem::{Fault, Item, Problem};
pub use rebuild::{Rebuilt, rebuild};
pub use stamps::FileStamps;
