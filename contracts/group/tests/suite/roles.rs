//! Roles: how they are filled and for how long, what their holders can decide, propose and spend, and what each
//! standing allows.

mod acclaiming;
mod charters;
mod deciding;
mod holding;
mod proposing;
mod representatives;
mod rotation;
mod spending;
mod standing;

use crate::world::Trio;
