use folkmoot_api::msg::SignedBallot;
use folkmoot_rules::{Choice, ProposalId};
use schemars::r#gen::SchemaGenerator;
use serde_json::{from_value, json};

use super::{
    Accepted, BallotForm, Code, OrderForm, Problem, Receipt, ReceiptState, Submission, Submitted,
    require_defaulted_fields,
};

#[test]
fn a_problem_keeps_an_unknown_code_and_its_extra_fields() {
    let sent = json!({ "type": "/problems/new", "title": "New", "status": 418, "detail": "why", "limit": 3 });
    let problem: Problem = from_value(sent.clone()).unwrap();
    assert_eq!(problem.code, Code::Other("/problems/new".to_owned()));
    assert_eq!(json!(problem), sent);

    let known = Problem::new(Code::DatabaseUnavailable, "why");
    assert_eq!(json!(known)["type"], "/problems/book-closed");
    assert_eq!(from_value::<Problem>(json!(known)).unwrap(), known);
}

#[test]
fn a_receipt_needs_only_an_id_and_a_state() {
    let sent = json!({ "receipt": "r1", "state": "parked", "proof": { "scheme": 2 } });
    let receipt: Receipt = from_value(sent).unwrap();
    assert_eq!(receipt.state, ReceiptState::Other("parked".to_owned()));
    assert_eq!(json!(receipt.state), "parked");
    assert_eq!(receipt.proof, None);
    let carried: ReceiptState = from_value(json!("carried")).unwrap();
    assert_eq!(carried, ReceiptState::Carried);
}

#[test]
fn a_form_needs_only_the_fields_that_are_signed() {
    let sent = json!({
        "chain": "c", "group_name": "Club", "title": "T", "digest": "00", "new": true,
        "content_hash": "ab", "revision": 2, "expires": 5,
        "order": { "seat": 1, "act": { "unknown_act": {} }, "number": 7, "expires": 5 },
        "payment_format": {},
    });
    let ballot: BallotForm = from_value(sent.clone()).unwrap();
    assert_eq!((ballot.revision, ballot.signatures), (2, 1));
    let order: OrderForm = from_value(sent).unwrap();
    assert_eq!(
        (order.order.number, order.message.digest.as_str()),
        (7, "00")
    );
    assert!(order.order.act.is_none() && order.payment_format.is_some());
}

#[test]
fn a_submission_serializes_as_the_request_body() {
    let ballot = SignedBallot {
        choice: Choice::Yes,
        reason: String::new(),
        revision: 1,
        expires: 5,
        signatures: Vec::new(),
    };
    let (body, proposal) = (json!(ballot), ProposalId(3));
    let submission = Submission::Ballot { proposal, ballot };
    assert_eq!(json!(submission), body);
    assert_eq!(submission.path("club"), "groups/club/proposals/3/ballots");

    let submitted: Submitted = from_value(json!(Accepted::Receipt("r1".to_owned()))).unwrap();
    assert_eq!(submitted.receipt, "r1");
}

#[test]
fn a_schema_requires_every_field_that_the_relayer_always_writes() {
    let mut schemas = SchemaGenerator::default();
    schemas.subschema_for::<Receipt>();
    let mut definitions = schemas.take_definitions();
    require_defaulted_fields(&mut definitions);
    let definitions = json!(definitions);
    assert_eq!(
        definitions["Receipt"]["required"],
        json!([
            "group",
            "receipt",
            "received_at",
            "state",
            "updated_at",
            "wallet"
        ])
    );
    assert_eq!(
        definitions["ReceiptState"]["enum"],
        json!(["received", "carried", "refused"])
    );
}
