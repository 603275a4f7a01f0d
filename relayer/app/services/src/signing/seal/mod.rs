//! Replaces the private texts of a message with references, before a member signs it.
//!
//! Every free text is either sealed or public. `walk.rs` and `rules.rs` decide which, and a form marks each public field.
//! `exposure.rs` refuses a message that a client has signed without that step.

mod exposure;
mod field;
mod public;
mod rules;
mod sealer;
mod walk;

pub use exposure::{require_sealed, would_publish};
pub use field::Field;
pub use public::{PublicText, public_texts, texts_for, texts_of_founding};
pub(crate) use sealer::conceal;
pub use sealer::{FormTexts, seal, seal_form, seal_reason};
