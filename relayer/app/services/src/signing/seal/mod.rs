//! Replaces the private texts of a message with references, before a member signs it.
//!
//! Every free text is either sealed or public. `walk.rs` and `rules.rs` decide which, and a form marks each public field.

mod field;
mod public;
mod rules;
mod sealer;
mod walk;

pub use field::Field;
pub use public::{PublicText, public_texts};
pub(crate) use sealer::conceal;
pub use sealer::{seal, seal_reason};
