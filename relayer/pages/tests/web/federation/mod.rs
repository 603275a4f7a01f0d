//! Federations that live on dues.

mod arrears;
mod assembly;
mod becoming;
pub(crate) mod delegates;
mod founding;
pub(crate) mod groups;
mod handover;
mod inviting;
mod meetings;
mod overseeing;
mod releases;
mod room;
pub(crate) mod successors;
mod valley;
mod voters;
