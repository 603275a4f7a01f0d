//! Discussion and meetings, and members' subscriptions to them.

pub mod deletion;
pub mod discussion;
pub mod meetings;
pub mod subscriptions;
