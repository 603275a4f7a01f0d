//! Release 0.1.2 made a claim for each late entry and pair of partners, and stored only the transfers that pay them.

use serde_json::{Value, json};

use super::member::Member;
use super::start;
use crate::release::Release;

/// The debtor, the creditor, the cents claimed and the cents paid, in the order of the amounts.
///
/// The fee and the grant are from before the Paddlers joined. The raffle and the tickets are from before the Swimmers left.
const CLAIMS: [(&str, &str, i64, i64); 8] = [
    ("Swimmers", "Paddlers", 100, 0),         // Fee
    ("Hikers", "Paddlers", 200, 0),           // Fee
    ("Paddlers", "Swimmers", 600, 0),         // Raffle
    ("Hikers", "Swimmers", 800, 0),           // Raffle
    ("Paddlers", "Swimmers", 6_000, 2_500),   // Tickets
    ("Hikers", "Swimmers", 8_000, 8_000),     // Tickets
    ("Paddlers", "Swimmers", 10_000, 10_000), // Grant
    ("Paddlers", "Hikers", 20_000, 5_000),    // Grant
];

fn claims_of(treasurer: &Member<'_>, club: &str) -> Vec<Value> {
    let mut claims = treasurer.items(&club.to_lowercase(), "books/obligations");
    claims.retain(|debt| debt["kind"] == "claim");
    claims.sort_by_key(|claim| claim["amount"].as_str().unwrap().parse::<i64>().unwrap());
    claims
}

fn assert_sees_its_claims(treasurer: &Member<'_>, club: &str) {
    let mut expected = CLAIMS.to_vec();
    expected.retain(|&(debtor, creditor, ..)| debtor == club || creditor == club);
    let claims = claims_of(treasurer, club);
    assert_eq!(claims.len(), expected.len(), "{claims:?}");
    for (claim, (debtor, creditor, amount, paid)) in claims.iter().zip(expected) {
        assert_eq!(claim["is_open"], paid < amount, "{claim}");
        for (index, partner) in [debtor, creditor].into_iter().enumerate() {
            let side = &claim["sides"][index];
            assert_eq!(side["account_holder"]["name"], partner, "{claim}");
            assert_eq!(side["paid"], paid, "{claim}");
            assert_eq!(side["owed"], amount - paid, "{claim}");
        }
    }
}

#[test]
fn open_partly_paid_and_paid_claims_are_kept_and_the_rest_of_one_can_be_paid() {
    let (site, _mailbox) = start(Release::named("80006bb4"));
    let [hana, sam, ria] = ["Hana", "Sam", "Ria"].map(|name| Member::signed_in(&site, name));
    assert_sees_its_claims(&hana, "Hikers");
    assert_sees_its_claims(&sam, "Swimmers");
    assert_sees_its_claims(&ria, "Paddlers");

    for (index, (treasurer, club)) in [(ria, "paddlers"), (hana, "hikers")].iter().enumerate() {
        let grant = claims_of(treasurer, club).pop().unwrap();
        let side = &grant["sides"][index];
        let transfer = json!({
            "id": grant["id"],
            "role": side["role"],
            "version": side["version"],
            "step": { "record": { "amount": 15_000 } },
        });
        let after = treasurer.post(club, "books/transfers", &transfer);
        assert_eq!(after["sides"][index]["paid"], 20_000);
        assert_eq!(after["sides"][index]["owed"], 0);
    }
}
