//! The voting booth: everything that voters, tellers and auditors compute on their own devices.
//!
//! A voter calls [`encrypt`], a teller [`key_step`] and [`share`], and anybody can [`verify`] a [`Record`]. The command
//! line and the browser run this same code. It does no I/O, so the caller supplies randomness, the time and storage.
//!
//! Inputs may come from a dishonest host. The booth refuses what is provably wrong, and returns a [`Warning`] for what
//! only a person can judge. `docs/integrating/verify-a-vote.md` lists the checks and their limits.
//!
//! **Experimental:** no cryptographer has reviewed this crate.

mod ballots;
mod ceremony;
mod curves;
mod election;
mod error;
mod member;
mod memory;
mod record;
mod short_code;
mod signatures;
mod teller;
mod verify;
mod voter;
mod warning;

pub use ceremony::CeremonyRecord;
pub use election::{ElectionCount, StvCount, count_election, recount_election, votes_needed};
pub use error::{BoothError, Result};
pub use folkmoot_encryption::TellerCode;
pub use member::Member;
pub use memory::Memory;
pub use record::{Delegation, Evidence, RECORD_VERSION, Record, RecordedBallot};
pub use short_code::tracking_code;
pub use teller::{Prepared, key_step, share};
pub use verify::{Verified, verify};
pub use voter::{BallotPaper, EncryptedBallot, Selection, encrypt, next_revision};
pub use warning::Warning;
