//! Groups of earlier releases on running chains: their chain files on the embedded chain, and their wasm on wasmd.

mod chain_files;
mod federation;
mod wasmd;

use std::fs::File;
use std::io::Read;
use std::path::Path;

/// Unpacks a file that a release wrote.
fn fixture(release: &str, name: &str) -> Vec<u8> {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures");
    let file = File::open(fixtures.join(release).join(name)).unwrap();
    let mut bytes = Vec::new();
    flate2::read::GzDecoder::new(file)
        .read_to_end(&mut bytes)
        .unwrap();
    bytes
}
