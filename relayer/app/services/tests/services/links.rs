//! The checks of what other sites claim, starting from the published test vectors.

mod deliveries;
mod fuzz;
mod records;

use std::sync::LazyLock;

use folkmoot_services::link_vectors;
use folkmoot_services::trust::signed::PartnerVote;
use serde::de::DeserializeOwned;
use serde_json::Value;

static VECTORS: LazyLock<Value> = LazyLock::new(|| link_vectors::generate().unwrap());

fn vector<T: DeserializeOwned>(pointer: &str) -> T {
    serde_json::from_value(VECTORS.pointer(pointer).unwrap().clone()).unwrap()
}

fn partner_vote() -> PartnerVote {
    vector("/partner_vote")
}
