//! A budget that a running round paid before the upgrade returns to that round's funders.

use serde_json::{Value, json};

use crate::chain::Chain;
use crate::recording::{Recording, recordings};

fn has_budget_from_round(recording: &Recording) -> bool {
    recording
        .name
        .starts_with("funding::committees::a_budget_from_a_round")
}

/// Whether a difference from the release is intended. The release gave a late return to the common fund.
pub fn is_intended(recording: &Recording, difference: &str) -> bool {
    let parts = ["next_books_step", "claims", ".common_fund.", ".pool."];
    has_budget_from_round(recording) && parts.iter().any(|part| difference.contains(part))
}

#[test]
fn the_rest_of_an_earlier_budget_becomes_the_funders_claim() {
    let recording = recordings("bd93b99e")
        .into_iter()
        .find(has_budget_from_round)
        .unwrap();
    let mut chain = Chain::load(&recording);
    chain.replay(&recording);
    let claims_of = |group| -> Vec<Value> {
        chain
            .0
            .wrap()
            .query_wasm_smart(group, &json!({"claims": {}}))
            .unwrap()
    };
    let claims: Vec<_> = recording.groups.iter().flat_map(claims_of).collect();
    assert_eq!(claims.len(), 1);
    assert_eq!(claims[0]["claimant"], json!({"seat": 6}));
    assert_eq!(claims[0]["amount"]["amount"], "300");
}
