//! Tests of single functions and types.

mod amendments;
mod assets;
mod calendar;
mod charts;
mod components;
mod group_health;
mod mail_address;
mod mail_edits;
mod mail_greeting;
mod mail_subject;
mod prose;
mod renderer;
mod user_agent;
