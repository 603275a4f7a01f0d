//! `folkmoot site genesis`: moving a site to a network of validators.

mod export;
mod four_validators;
mod home;
mod partners;
