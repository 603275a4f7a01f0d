//! A later list only makes drafts.

use folkmoot_api::msg::Standing;
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::routes::PersonToReview;
use folkmoot_services::invitations::{about_list, propose_list_of, review_list};
use folkmoot_services::register::members::{ListKind, ListedFigures};
use harness::site::input;
use serde_json::{Value, json};

use super::DuesBook;

impl DuesBook {
    async fn drafts(&self, name: &str, rows: Value) -> Value {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        let rows: Vec<PersonToReview> = input(rows);
        let review = review_list(cx, group, &rows).await.unwrap();
        json!(
            review
                .people
                .into_iter()
                .filter_map(|person| person.draft)
                .collect::<Vec<_>>()
        )
    }
}

#[tokio::test]
async fn a_row_drafts_a_change_only_to_the_member_without_a_seat_whom_it_names() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let row = |name: &str, email: &str| json!({ "name": name, "email": email });
    let lapsed = json!({ "name": "Nora", "email": "nora@example.org", "lapsed": "Left" });
    for (row, change) in [
        (
            row("Nora", "new@example.net"),
            json!({ "edit": { "email": "new@example.net" } }),
        ),
        (
            row("Nora Quinn", "nora@example.org"),
            json!({ "edit": { "name": "Nora Quinn" } }),
        ),
        (lapsed, json!("end")),
    ] {
        assert_eq!(
            club.drafts("Hana", json!([row])).await,
            json!([{ "member": nora, "change": change }])
        );
        assert_eq!(club.drafts("Hugo", json!([row])).await, json!([]));
    }
    for rows in [
        json!([row("Hugo", "new@example.net")]),
        json!([row("Kim", "nora@example.org")]),
        json!([row("Nora", "")]),
        json!([
            row("Nora", "new@example.net"),
            row("Nora", "nora@example.org")
        ]),
    ] {
        assert_eq!(club.drafts("Hana", rows.clone()).await, json!([]), "{rows}");
    }
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora, Walt");
}

#[tokio::test]
async fn an_addition_needs_an_admission_and_a_former_member_gets_her_account_back() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.change(nora, json!("end")).await;
    club.wait_until("2026-06-05").await;
    let person = |name: &str| Person {
        name: name.to_owned(),
        email: "nora@example.org".to_owned(),
        standing: Standing::Core,
    };
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let people = vec![person("Kim"), person("Nora")];
    let figures = ListedFigures {
        joined_on: Some("2019-05-01".to_owned()),
        share: 0,
        owed: 700,
        dues: None,
    };
    let list = propose_list_of(cx, group, people, ListKind::Members, vec![figures; 2])
        .await
        .unwrap();
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Walt");

    club.decide(json!({ "invite": list.spec })).await;
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Kim, Nora, Walt");
    let kim = club.account_named("Kim").await.unwrap();
    assert_eq!(
        (club.debt(kim).await, club.debt(nora).await),
        (5_000, 10_000)
    );
    club.answer("Hana", true).await.unwrap();
    assert_eq!(
        (club.debt(kim).await, club.debt(nora).await),
        (5_700, 10_000)
    );
    assert!(
        club.read(|list| list.get(kim).unwrap().member_since == Some("2019-05-01"))
            .await
    );
    // The list is read again after a change, which must not repeat the draft.
    club.change(kim, json!("end")).await;
    assert!(club.waiting("Hana").await.is_empty());

    let visit = club.site.visit("Hugo").await;
    let about = about_list(visit.context(), &club.address, &list.spec.list).concat();
    assert!(
        about.contains("never sign in") && about.contains("One person"),
        "{about}"
    );
}
