//! Former names of public items, kept so that existing code compiles.

pub use crate::catalog::UnknownStory as UnknownTale;
pub use crate::host::BallotOutcome as Carried;
pub use crate::host::chain_config::ChainConfig as Place;
pub use crate::narration::step::Reporter as Teller;
pub use crate::story::Story as Tale;
