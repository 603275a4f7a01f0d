//! Checks the current code against each release that is recorded in `fixtures/`. See docs/development/compatibility.md.

mod answers;
mod command_line;
mod installation;
mod linked;
mod migrations;
mod organisations;
mod relayer;
mod release;
mod rust_api;
mod schemas;
mod session;
mod settings;
mod site;
mod wasm;
