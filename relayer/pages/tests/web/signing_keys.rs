//! A group changes the keys that sign for it on other sites.

use folkmoot_chain::Signer;
use harness::builders::account;
use harness::venture::{Venture, at};

use super::DAY;
use super::plain_words::{faults, visible_text};

const PEOPLE: [&str; 3] = ["Hana", "Hugo", "Hedy"];

#[tokio::test]
async fn a_group_adds_and_replaces_a_spare_key_and_keeps_the_sites_own() {
    let site = Box::pin(Venture::on_chain("town-1", 0)).await;
    let (group, mut members) = site.add_club("Hikers", PEOPLE).await;
    let listed = async || {
        let charter = site.club.world.contract(&group).charter().await;
        charter.unwrap().charter.group_accounts
    };
    let own = listed().await.remove(0);
    let [spare, next] = ["spare", "next"].map(|name| account(name).address("wasm").unwrap());
    let path = at(&group, "propose/signing-keys");
    for (typed, fault) in [
        ("", "This would change nothing"),
        (own.as_str(), "This would change nothing"),
        ("abandon ability able", "wasm1"),
    ] {
        let page = members[0].open(&path).await;
        page.shows(200, "Spare key to add").lacks("Key to remove");
        page.send("review", &[("spare-key", typed)])
            .await
            .shows(422, fault);
    }

    let title = ("title", "A spare key");
    let first = [title, ("spare-key", spare.as_str())];
    let second = [
        title,
        ("spare-key", next.as_str()),
        ("removed-key", spare.as_str()),
    ];
    for (fields, expected) in [(&first[..], &spare), (&second[..], &next)] {
        site.act(&mut members[0], &path, "review", fields).await;
        // A change of rules has a week of notice, and two weeks of voting.
        site.wait(7 * DAY).await;
        let decision = site.decide(&group, &mut members, "yes").await;
        let ending = &expected[expected.len() - 8..];
        let page = members[0].open(&decision).await;
        page.shows(200, &format!("the address that ends in {ending}"));
        site.wait(14 * DAY).await;
        // A session lasts 30 days.
        for (member, name) in members.iter_mut().zip(PEOPLE) {
            *member = site.signed_in(name).await;
        }
        let page = members[0].open(&decision).await;
        let expected = [own.clone(), expected.clone()];
        assert_eq!(listed().await, expected, "{}", visible_text(&page.html));
    }
    let hana = &mut members[0];
    hana.open(&at(&group, "about")).await.shows(200, &path);
    hana.open(&path)
        .await
        .shows(
            200,
            &format!("The key that ends in {}", &next[next.len() - 8..]),
        )
        .lacks(&own);
    assert_eq!(faults(&hana.html), [""; 0]);
}
