//! The example stories that `folkmoot demo` narrates and the tests run on every [`Host`].
//!
//! A story checks itself: it stops with a [`StoryError`] at the first unexpected value.
//!
//! Amounts are in the smallest unit of the host's denomination, so that the chain shows the same numbers as the
//! narration. The barbecue that costs 500 costs `500ustake`.
//!
//! To play a story, parse a [`Story`] from its name, and give it a host and a [`Reporter`] to receive its [`Step`]s.
//! The hosts are [`InProcess`], an in-memory chain, and [`Rpc`], which uses the embedded chain or any chain described
//! by a [`ChainConfig`].

mod catalog;
mod charters;
mod client;
pub mod commons;
pub mod election;
mod error;
pub mod fellowship;
pub mod food_coop;
mod host;
pub mod internal;
pub mod joint_venture;
mod narration;
mod people;
pub mod playground;
pub mod scene;
mod story;
mod time_scale;
pub mod two_houses;
pub mod two_sites;
pub mod variations;

pub use catalog::UnknownStory;
pub use error::{HostError, StoryError, StoryResult};
pub use host::chain_config::ChainConfig;
pub use host::in_process::InProcess;
pub use host::relayer::Services;
pub use host::rpc::Rpc;
pub use host::{Account, BallotOutcome, Host, Message, Outcome, Setting};
pub use narration::step::{Percent, Recorder, Reporter, Signed, Step, Treasuries};
pub use people::Person;
pub use story::Story;
pub use time_scale::{TimeScale, TimeScaleError};
