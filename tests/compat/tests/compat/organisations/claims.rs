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

/// A claim keeps what was paid for it, and asks for nothing more.
fn assert_sees_its_transfers(treasurer: &Member<'_>, club: &str) {
    let mut expected = CLAIMS.to_vec();
    expected
        .retain(|&(debtor, creditor, _, paid)| paid > 0 && (debtor == club || creditor == club));
    let claims = claims_of(treasurer, club);
    assert_eq!(claims.len(), expected.len(), "{claims:?}");
    for (claim, (debtor, creditor, amount, paid)) in claims.iter().zip(expected) {
        // The debtor's members approved the whole claim, and the creditor entered only a full payment.
        let to_enter = [amount - paid, if paid < amount { paid } else { 0 }];
        for (index, partner) in [debtor, creditor].into_iter().enumerate() {
            let side = &claim["sides"][index];
            assert_eq!(side["account_holder"]["name"], partner, "{claim}");
            assert_eq!(side["paid"], paid, "{claim}");
            assert_eq!(side["owed"], 0, "{claim}");
            assert_eq!(side["to_enter"], to_enter[index], "{claim}");
        }
    }
}

#[test]
fn open_claims_become_one_balance_and_every_transfer_counts() {
    let (site, _mailbox) = start(Release::named("80006bb4"));
    let [hana, sam, ria] = ["Hana", "Sam", "Ria"].map(|name| Member::signed_in(&site, name));
    for (treasurer, club) in [(&hana, "Hikers"), (&sam, "Swimmers"), (&ria, "Paddlers")] {
        assert_sees_its_transfers(treasurer, club);
        let inbox = treasurer.inbox().to_string();
        assert!(inbox.contains("now has one balance"), "{inbox}");
    }

    // The Swimmers' fair refund is €551. They have had €298, and €205 for claims.
    let to_pay = hana.get("hikers", "books")["to_pay"].take();
    let [payment] = &to_pay.as_array().unwrap()[..] else {
        panic!("{to_pay}")
    };
    assert_eq!(payment["amount"], "4800");
    let route = format!(
        "books/balances/{}",
        payment["payer"]["address"].as_str().unwrap()
    );
    let view = hana.get("hikers", &route);
    assert_eq!(view["correction"]["amount"], -25_300, "{view}");
    for (index, part, paid) in [(0, 110_200, "30"), (2, 53_100, "175")] {
        let partner = &view["partners"][index];
        assert_eq!(partner["part"], part, "{view}");
        assert!(
            partner["notes"]
                .to_string()
                .contains(&format!("{paid} more")),
            "{view}"
        );
    }

    hana.post(
        "hikers",
        "books/mark-paid",
        &json!({ "id": payment["id"], "reference": "HK-3" }),
    );
    assert_eq!(sam.get("swimmers", &route)["partners"][0]["owed"], 0);
}
