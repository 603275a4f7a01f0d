//! Since release 0.1.3, late entries change one balance for each partner. The Swimmers' balance is partly paid.

use serde_json::json;

use super::member::Member;
use super::start;
use crate::release::Release;

/// Returns each partner's name, its part and the amount that it is owed, in cents.
fn balances(treasurer: &Member<'_>, club: &str, route: &str) -> Vec<String> {
    let view = treasurer.get(club, route);
    let mut lines = Vec::new();
    for partner in view["partners"].as_array().unwrap() {
        let name = partner["group"]["name"].as_str().unwrap();
        lines.push(format!("{name}, {}, {}", partner["part"], partner["owed"]));
    }
    lines.sort();
    lines
}

#[test]
fn partners_keep_their_balances_and_the_rest_of_a_leavers_balance_can_be_paid() {
    let (site, _mailbox) = start(Release::named("d9e080df"));
    let hana = Member::signed_in(&site, "Hana");
    let sam = Member::signed_in(&site, "Sam");
    let route = format!("books/balances/{}", site.group("summer"));

    // The Swimmers' fair refund is $551. They got $397 when they left, and $50 later.
    assert_eq!(
        balances(&hana, "hikers", &route),
        [
            "Hikers, 110200, 0",
            "Paddlers, 53100, 0",
            "Swimmers, 0, 10400"
        ]
    );
    assert_eq!(balances(&sam, "swimmers", &route), ["Swimmers, 0, 10400"]);

    let mut books = hana.get("hikers", "books");
    let to_pay = books["to_pay"].take();
    let [payment] = &to_pay.as_array().unwrap()[..] else {
        panic!("{to_pay}")
    };
    assert_eq!(payment["amount"], "10400");
    let paid = json!({ "id": payment["id"], "reference": "HK-3" });
    hana.post("hikers", "books/mark-paid", &paid);

    assert_eq!(
        balances(&hana, "hikers", &route),
        ["Hikers, 110200, 0", "Paddlers, 53100, 0", "Swimmers, 0, 0"]
    );
    assert_eq!(balances(&sam, "swimmers", &route), ["Swimmers, 0, 0"]);
}
