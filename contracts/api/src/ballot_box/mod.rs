//! The interface of the ballot box, the contract that holds elections and secret ballots.
//!
//! Members never call the box. They send a [`Request`] to their group, which checks who they are and forwards it. The box
//! replies with an [`Answer`]. Anyone can send it a [`BoxQuery`].

mod query;
mod request;
mod secret;

pub use query::{
    BallotContent, BoxBallot, BoxQuery, Candidate, CeremonyView, ElectionResult, TellerShare,
    VoteStage, VoteView,
};
pub use request::{Answer, BoxMsg, Forwarded, OrderSignatures, Request};
pub use secret::{SECRET_BALLOT_EVENT, SecretQuestion, ceremony_id};
