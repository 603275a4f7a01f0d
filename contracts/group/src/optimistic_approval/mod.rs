//! Reviews by oversight groups, which the API calls houses. A group can both have houses and be a house for others.
//!
//! [`overseers`] creates and ends the links, and [`outgoing_requests`] sends decisions to houses. [`incoming_requests`], [`concerns`] and
//! [`veto`] are the house's side. [`review_store`] holds the records, and [`queries`] answers queries.

pub(crate) mod concerns;
pub(crate) mod incoming_requests;
pub(crate) mod outgoing_requests;
pub(crate) mod queries;
pub(crate) mod review_store;
pub(crate) mod veto;
