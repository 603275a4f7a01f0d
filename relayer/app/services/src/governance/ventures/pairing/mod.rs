//! Lets a group on another site answer a partner's link.
//!
//! The inviting site keeps the plan, and the invited site keeps a copy. Each site describes its whole state in one signed
//! note, and gets the other's note in return. Either site can call, so only one of them must be reachable, and a lost,
//! repeated or crossing note does no harm.

pub(super) mod exchange;
pub(super) mod invited;
pub(super) mod inviting;
pub(super) mod record;
pub(super) mod site;
pub(super) mod wire;
