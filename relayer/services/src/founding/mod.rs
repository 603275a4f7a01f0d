//! Creates a group of people, with its private register and the invitations of its founding members.
//!
//! [`authorize`] says whether the caller may. [`NewGroup::seal`] checks the group and replaces its private names with
//! references. [`Sealed::store`] then saves the register, and the relayer's account creates the contract.

mod invitees;
pub mod links;
mod new_group;
mod permission;
mod planned;

pub(crate) use invitees::SHUFFLED_SALT_PREFIX;
pub use invitees::{FOUNDER_LIST, NewList, Person, check_people, founder_email};
pub(crate) use invitees::{check_length, check_name};
pub use new_group::{NewGroup, Sealed};
pub use permission::{Permission, authorize};
pub(crate) use planned::sponsored;
pub use planned::{Planned, Sponsor};
