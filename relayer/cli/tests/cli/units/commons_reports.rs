//! The report on a record of the commons.

use folkmoot::Report;
use folkmoot::internal::RecordReport;
use folkmoot_commons::Uuid;
use folkmoot_commons::wire::AggregateWithDecisions;
use serde_json::json;

#[test]
fn an_exchange_shows_which_cooperative_has_said_no() {
    let [exchange, van, bakery, farm, proposal] = [1, 2, 3, 4, 5].map(Uuid::from_u128);
    let terms = json!({ "resource_id": van, "requesting_cooperative": bakery, "offering_cooperative": farm });
    let motion = json!({
        "document": "", "title": "Van", "text": "", "sha256": "", "moved_at": "2027-03-01T09:00:00Z",
        "deciders": [bakery, farm], "payments": [],
    });
    // An open proposal is a no as soon as it can't pass any more.
    for (status, expected) in [
        ("open", "has said no"),
        ("no_quorum", "has said no (too few voted)"),
    ] {
        let decisions = json!([
            { "cooperative": bakery, "state": "approved", "proposal_id": proposal, "proposal_status": "executed" },
            { "cooperative": farm, "state": "rejected", "proposal_id": proposal, "proposal_status": status },
        ]);
        let answer: AggregateWithDecisions = serde_json::from_value(json!({
            "id": exchange, "version": 1, "title": "Van", "status": "proposed",
            "initiator": { "cooperative": bakery }, "created_at": "2027-03-01T09:00:00Z",
            "home": farm, "participants": [bakery, farm], "public": false,
            "awaiting": [], "motion": motion, "proofs": [], "paid": [], "decisions": decisions,
            "kind": "exchange", "details": { "proposal": terms, "steps_done": 0 },
        }))
        .unwrap();
        let shown = RecordReport {
            one: &answer.aggregate,
            decisions: &answer.decisions,
            cooperatives: &[],
            disputes: &[],
            is_whole: true,
        };
        let text = shown.words();
        let progress = format!("  {bakery} has approved\n  {farm} {expected}\n");
        assert!(text.contains(&progress), "{text}");
        assert!(!text.contains("to be decided by"), "{text}");
    }
}
