//! Tests of single functions and types.

mod amendments;
mod assets;
mod calendar;
mod charts;
mod components;
mod group_health;
mod prose;
mod renderer;
mod user_agent;
