//! A joint group's books, its partners' accounts and its unfinished payments.

pub(crate) mod books_store;
pub(crate) mod payment_index;
pub(crate) mod payments;
pub(crate) mod venture;
