//! Links between groups on different chains, each with its own relayer. `links/sites.rs` sets them up.

mod bad_requests;
mod decisions;
mod failures;
mod gas;
mod gate;
mod oversight;
mod seeded;
mod sites;
mod venture;
