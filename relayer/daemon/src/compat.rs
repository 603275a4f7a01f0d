//! Released paths of items that were renamed, or now live in `folkmoot-engine`.

pub use folkmoot_engine::{health, metrics};

pub use crate::api::ApiError as Problem;

/// The former home of [`folkmoot_engine::jobs`] and [`folkmoot_engine::faults`].
pub mod duty {
    pub use folkmoot_engine::Context;
    pub use folkmoot_engine::faults::{FaultPoint as Point, Faults, NoFaults};
    pub use folkmoot_engine::jobs::{Done, JobError as DutyError, Perform, Reason, performer};
}

/// The former home of [`folkmoot_engine::peers`].
pub mod peers {
    pub use folkmoot_engine::PeerAddresses;
    pub use folkmoot_engine::peers::Peers;
}
