//! Creates a group of people, with its private register and the invitations of its founding members.
//!
//! [`authorize`] says whether the caller may. [`NewGroup::seal`] checks the group and replaces its private names with
//! references. [`Sealed::store`] then saves the register, and the relayer's account creates the contract.
//!
//! A complete group also has a [`Setup`]. Its officers wait for the members' confirmation, and its money for the treasurer.

pub mod absent;
mod checklist;
mod defaults;
pub(crate) mod founders;
mod invitees;
mod joining_dates;
pub mod links;
mod new_group;
mod notices;
mod officers;
mod operator;
mod permission;
mod planned;
mod record;
pub mod routes;
mod setup;
mod types;

pub(crate) use crate::base::register::members::FOUNDER_LIST;
pub use checklist::checklist;
pub use defaults::{DEFAULT_PRIVACY, FounderChoices};
pub(crate) use invitees::{ListTerms, NewList};
pub use invitees::{Person, check_people};
pub(crate) use invitees::{SHUFFLED_SALT_PREFIX, check_length, check_name};
pub use joining_dates::{read_joining_date, set_joining_dates};
pub use new_group::{NewGroup, Sealed};
pub(crate) use notices::notices;
pub use officers::{confirm_officers, first_officers, officer_line, officers_for_invitee};
pub use operator::prepare_register;
pub use permission::{Permission, authorize};
pub(crate) use planned::sponsored;
pub use planned::{Planned, Sponsor};
pub(crate) use record::founders_language;
pub use types::*;
