//! [`charter_store`] stores the charter's versions, and `checked` validates them. [`merging`] applies named changes, and
//! [`agreed`] has the periods that links fix.

pub(crate) mod agreed;
pub(crate) mod charter_store;
mod checked;
pub(crate) mod merging;

pub(crate) use checked::Charter;
