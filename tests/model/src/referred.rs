//! A decision that a house looks at: referring, being concerned, stopping, ratifying, executing, in every order.
//!
//! What may happen is counted on fingers beside it: whoever executes must be let by that count, and whom it lets must be
//! able to.

mod acting;
mod action;
mod count;
mod founding;
mod properties;
mod scenario;
mod state;
mod transitions;

pub use action::Action;
pub use scenario::Referred;
pub use state::State;
