//! Vectors of what a proxy accepts, and of the bodies that the other vectors lack.

use folkmoot_protocol::links::proxy::statement::{Body, hash};
use folkmoot_protocol::links::proxy::vectors::TestKey;
use folkmoot_protocol::links::{SignedStatement, Terms};
use serde_json::{Value, json};

use super::{Result, TIME, TITLE};

/// The name of the key that replaces the farm's first one.
pub(super) const NEXT_KEY: &str = "farm's next key";
const REFUSALS: [&str; 9] = [
    "unknown_body",
    "not_allowed",
    "unknown_subject",
    "first_vote_stands",
    "repeated",
    "invalid",
    "quota",
    "ended",
    "by_group",
];

fn profile(members: u64, key: &str) -> Result<Value> {
    Ok(json!({ "profile": {
        "name": "farm", "members": members, "lead_time": 259_200, "accounts": [TestKey::new(key)?.address],
        "can_decide": true, "documents": [], "books": null,
    } }))
}

fn statement(number: u64, previous: Option<&Value>, body: Value) -> Value {
    let previous = previous.map(|earlier| hash(&earlier.to_string()));
    json!({ "number": number, "previous": previous, "time": TIME, "height": 100, "reply_to": null, "body": body })
}

/// Returns statements of the farm to deliver in order to a new proxy of the market, each with its outcome.
pub(super) fn sequence(terms: &Terms) -> Result<Value> {
    let first = statement(1, None, profile(12, "farm")?);
    let rotation = statement(2, Some(&first), profile(12, NEXT_KEY)?);
    let unknown = statement(3, Some(&rotation), json!({ "greeting": {} }));
    let rival = statement(3, Some(&rotation), profile(13, NEXT_KEY)?);
    let fourth = statement(4, Some(&rival), profile(14, NEXT_KEY)?);
    let mut extended = statement(5, Some(&fourth), profile(15, NEXT_KEY)?);
    extended["colour"] = json!(1);
    let mut steps = Vec::new();
    for (about, statement, key, epoch, outcome) in [
        ("a gap", &rotation, "farm", 0, "rejected"),
        ("another's key", &first, "market", 0, "rejected"),
        ("the first statement", &first, "farm", 0, "accepted"),
        ("a repeat", &first, "farm", 0, "ignored"),
        ("a change of keys", &rotation, "farm", 0, "accepted"),
        ("the replaced key", &unknown, "farm", 0, "rejected"),
        ("an unknown body", &unknown, NEXT_KEY, 0, "accepted"),
        ("a second history", &rival, NEXT_KEY, 0, "halted"),
        ("a future epoch", &rival, NEXT_KEY, TIME + 3_601, "rejected"),
        ("a later epoch", &rival, NEXT_KEY, TIME, "accepted"),
        ("an earlier epoch", &fourth, NEXT_KEY, 0, "rejected"),
        ("the next statement", &fourth, NEXT_KEY, TIME, "accepted"),
        ("an unknown field", &extended, NEXT_KEY, TIME, "accepted"),
    ] {
        let mut signed = SignedStatement {
            statement: statement.to_string(),
            epoch,
            block_hash: hash("a block"),
            signatures: Vec::new(),
        };
        let text = signed.signed_text(&terms.link_id()?, &terms.lower.proxy);
        signed.signatures.push(TestKey::new(key)?.sign(&text));
        steps.push(json!({ "about": about, "deliver": signed, "outcome": outcome }));
    }
    Ok(json!({ "time": TIME, "steps": steps }))
}

/// Returns every kind of result, and the bodies of oversight. Each has passed the proxy's own parser.
pub(super) fn bodies() -> Result<Vec<Body>> {
    let content_hash = hash("a proposal's content");
    let proposed = json!({ "proposal": 7, "title": TITLE, "version": 1, "content_hash": content_hash, "status": "open" });
    let notice = json!({
        "proposal": 7, "version": 1, "title": TITLE, "content_hash": content_hash, "mode": "optimistic",
        "until": TIME + 604_800, "min_height_delta": 0,
    });
    let mut all = vec![
        json!({ "message": { "link": { "sender": "reviewed", "period": 259_200, "members": 5 } } }),
        json!({ "message": { "take_notice": notice } }),
        json!({ "message": { "hear_house": { "proposal": 7, "says": { "hold": { "until": TIME + 900_000 } } } } }),
        json!({ "message": { "hear_house": { "proposal": 7, "says": { "ratification": "yes" } } } }),
        json!({ "message": { "take_answer": { "proposal": 7, "seat": 2, "text": "It is insured" } } }),
        json!({ "message": { "drop_notice": { "proposal": 7 } } }),
        json!({ "cleared": {} }),
        json!({ "message": { "unlink": { "sender": "house" } } }),
        json!({ "result": { "done": {} } }),
        json!({ "result": { "waiting": {} } }),
        json!({ "result": { "linked": { "members": 12 } } }),
        json!({ "result": { "verdict": "counted" } }),
        json!({ "result": { "proposed": proposed } }),
    ];
    for code in REFUSALS {
        all.push(json!({ "result": { "refused": { "code": code, "reason": "any text" } } }));
    }
    Ok(serde_json::from_slice(
        Value::from(all).to_string().as_bytes(),
    )?)
}
