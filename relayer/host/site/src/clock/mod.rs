//! Keeps a wrong clock and an outage from doing harm to a site's decisions.
//!
//! `guard` decides whether to believe the computer's clock. `SiteClock` gives the result to the chain and to the
//! relayer. `catch_up` takes the chain through the deadlines that fell in an outage.

pub(crate) mod catch_up;
mod files;
pub(crate) mod guard;
mod health;
mod silence;
mod site_clock;
pub(crate) mod sources;
mod supervisor;

pub use files::ClockFiles;
pub use guard::MAX_JUMP;
pub use health::check_stopped_site;
pub(crate) use site_clock::SiteClock;
pub(crate) use sources::Sources;
pub(crate) use supervisor::ChainSupervisor;
