//! A group's committees, and the forms that create, fund and end them.

pub(crate) mod forms;
pub(crate) mod section;
