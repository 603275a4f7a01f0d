//! The holders of offices, their terms, and the offices that are reserved for invited members.

pub(crate) mod appointments;
pub(crate) mod holdover;
pub(crate) mod reservations;
pub(crate) mod roster;
pub(crate) mod rotation;
