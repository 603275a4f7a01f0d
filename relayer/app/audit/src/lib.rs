//! Reads from a chain what the voting booth needs, and embeds the booth's files for browsers.
//!
//! Nothing here verifies the node's answers. [`folkmoot_booth`] does that, on the device of the person who relies on them.

mod error;
mod evidence;
mod read;

pub use error::AuditError;
pub use evidence::read_evidence;
pub use read::{read_ceremony, read_paper, read_record};

/// The booth as WebAssembly. `scripts/embed-booth` builds it reproducibly.
pub const BOOTH_WASM: &[u8] = include_bytes!("../dist/booth.wasm");
/// The part of [`BOOTH_WASM`] that checks a ballot paper and encrypts, as a smaller download for voters.
pub const VOTER_WASM: &[u8] = include_bytes!("../dist/voter.wasm");
/// The JavaScript module that loads and calls either wasm.
pub const BOOTH_JS: &str = include_str!("../assets/booth.js");
/// The whole booth as one page that works from disk.
pub const BOOTH_HTML: &str = include_str!("../dist/booth.html");
