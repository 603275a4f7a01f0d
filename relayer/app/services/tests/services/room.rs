//! Meetings that vote in the room, and how their results take effect.

mod confirming;
mod elections;
mod hall;
mod recording;
