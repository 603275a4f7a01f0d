//! Model checking for the group contract. [`search::search`] explores every order of calls and deadlines in a small
//! scenario, and checks invariants in each state. It runs the real contract code on a minimal, hashable [`Chain`].
//!
//! There are two models: [`joint`] for a joint decision, and [`referred`] for a decision under review by an oversight
//! group.
//!
//! The relayer itself isn't modelled. It only makes calls that anyone may make, and none of them states a result. So we
//! let either of two callers make any call, in any state, any number of times or never. That covers two relayers that
//! have stale views, crash, repeat themselves and lose messages.

mod chain;
pub mod joint;
mod parts;
mod querier;
pub mod referred;
pub mod search;
mod store;

pub use chain::{Chain, account, group};
