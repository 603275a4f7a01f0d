//! Meetings that vote in the room, and how their results take effect.

mod confirming;
mod elections;
mod ended_members;
mod hall;
mod handover;
mod own_day;
mod recording;
mod together;
