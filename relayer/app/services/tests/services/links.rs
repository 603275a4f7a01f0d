//! The checks of what other sites claim, starting from the published test vectors.

mod deliveries;
mod fuzz;
mod records;

use std::sync::LazyLock;

use folkmoot_protocol::links::Attachment;
use folkmoot_services::link_vectors;
use folkmoot_services::trust::items::{Decision, Item};
use folkmoot_services::trust::signed::PartnerVote;
use serde::de::DeserializeOwned;
use serde_json::Value;

static VECTORS: LazyLock<Value> = LazyLock::new(|| link_vectors::generate().unwrap());

fn vector<T: DeserializeOwned>(pointer: &str) -> T {
    serde_json::from_value(VECTORS.pointer(pointer).unwrap().clone()).unwrap()
}

fn item(place: usize) -> Item {
    let attachment: Attachment = vector(&format!("/attachments/{place}"));
    Item::read(&attachment).unwrap().unwrap()
}

fn partner_vote() -> PartnerVote {
    vector("/partner_vote")
}

/// The bakery and the farm agree to pay 50,000.
fn decision() -> Decision {
    let Item::JointDecision(decision) = item(2) else {
        panic!("no decision");
    };
    *decision
}
