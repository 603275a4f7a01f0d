//! Oversight: its page, and the forms that start it.

pub(crate) mod forms;
pub(crate) mod house;
pub(crate) mod line;
