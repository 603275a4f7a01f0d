//! Reviews by oversight groups, which the API calls houses. A group can both have houses and be a house for others.
//!
//! [`linking`] creates and ends the links, and [`refer`] sends decisions to houses. [`notices`], [`concerns`] and
//! [`veto`] are the house's side. [`houses`] holds the records, and [`queries`] answers queries.

pub(crate) mod concerns;
pub(crate) mod houses;
pub(crate) mod linking;
pub(crate) mod notices;
pub(crate) mod queries;
pub(crate) mod refer;
pub(crate) mod veto;
