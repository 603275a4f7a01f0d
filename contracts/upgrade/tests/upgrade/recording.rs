//! Recordings of the releases' own contract tests. `../fixtures.md` describes the format.

use std::fs::File;
use std::io::BufReader;
use std::path::Path;

use cosmwasm_std::{Addr, Binary, BlockInfo, Checksum, CosmosMsg};
use flate2::read::GzDecoder;
use serde::Deserialize;
use serde_json::Value;

/// The second part of one test, as a release ran it.
#[derive(Deserialize)]
pub struct Recording {
    /// The name of the release's test.
    pub name: String,
    /// The checksums of the stored code, starting with id 1.
    pub codes: Vec<Checksum>,
    /// The ids of the codes that are ballot boxes.
    #[serde(default)]
    pub box_codes: Vec<u64>,
    /// The chain's storage where the recording starts.
    pub storage: Vec<(Binary, Binary)>,
    pub groups: Vec<Addr>,
    pub before: Answers,
    pub steps: Vec<Step>,
    pub after: Answers,
}

#[derive(Deserialize)]
pub struct Answers {
    pub block: BlockInfo,
    pub answers: Vec<Answer>,
}

#[derive(Deserialize)]
pub struct Answer {
    pub group: Addr,
    pub query: Value,
    pub answer: Value,
}

#[derive(Deserialize)]
pub struct Step {
    pub block: BlockInfo,
    /// Bank balances that the test minted before the message.
    pub minted: Vec<(Binary, Binary)>,
    pub sender: Addr,
    pub msg: CosmosMsg,
    pub refused: bool,
}

pub fn recordings(release: &str) -> Vec<Recording> {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compat/fixtures");
    let file = File::open(fixtures.join(release).join("contract-state.json.gz")).unwrap();
    serde_json::from_reader(BufReader::new(GzDecoder::new(file))).unwrap()
}
