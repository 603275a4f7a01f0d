//! Adds a device or a wallet to all of a member's groups, and removes one.
//!
//! The exchange goes both ways, so that a stranger gains nothing by sending a link or a code:
//!
//! 1. The member's present device shows a link that works once.
//! 2. The new device opens it, proves a key, and shows that key's code.
//! 3. She types the code on her present device, which then offers each of her seats to the key.
//! 4. The new device accepts those seats.

mod additions;
mod link;
pub(crate) mod new_device;
mod removal;
pub(crate) mod screen;
mod series;

pub(crate) use additions::remind;
