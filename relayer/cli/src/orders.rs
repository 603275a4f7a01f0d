//! Ballots and orders (signed actions): drafting them, signing them, and submitting them through a relayer.

mod acts;
mod by_relayer;
mod cancel;
mod carry;
mod download;
mod file;
mod forms;
mod hand_in;
mod history;
mod sign;
mod verify;

pub use by_relayer::ByRelayer;
pub use cancel::{CancelArgs, run as cancel};
pub use carry::{CarryArgs, run as carry};
pub use sign::{SignArgs, run as sign};
pub use verify::{VerifyArgs, run as verify};
