//! The lists of release 0.1.2, which didn't say whether their people were members.

use folkmoot_rules::SeatId;
use folkmoot_services::members;
use folkmoot_services::register::{PrivateText, TextKind, add_texts};
use serde_json::json;

use super::{DuesBook, rate};

const TASK: &str = "Check who is a member";
const NORA: SeatId = SeatId(4_000_020_000);
const WALT: SeatId = SeatId(4_000_020_001);

/// Stores and approves a list of Nora and Walt as that release wrote it.
async fn released_club() -> DuesBook {
    let club = DuesBook::new().await;
    club.wait_until("2026-02-20").await;
    club.set_dues(rate(5_000, "month", "2026-02-01")).await;
    let mut texts =
        Vec::from(["Nora", "Walt"].map(|name| PrivateText::new(TextKind::Name, name.to_owned())));
    let names: Vec<_> = texts
        .iter()
        .map(|text| text.reference().to_string())
        .collect();
    texts.push(PrivateText::record(&names));
    let list = texts[2].reference().hex();
    let visit = club.site.visit("Hana").await;
    let cx = visit.context();
    let mut transaction = cx.db.begin_write().await.unwrap();
    let db = transaction.connection();
    for (place, name) in (0_i64..).zip(&names) {
        sqlx::query("INSERT INTO invitees VALUES ($1, $2, $3, $4, $4, 'core', 'home@example.org', '', '', 1)")
            .bind(&club.address)
            .bind(&list)
            .bind(place)
            .bind(name)
            .execute(&mut *db)
            .await
            .unwrap();
    }
    add_texts(db, &club.address, &texts, cx.now())
        .await
        .unwrap();
    add_texts(db, &club.address, &[], cx.now()).await.unwrap();
    transaction.commit().await.unwrap();
    drop(visit);
    club.decide(json!({ "invite": { "count": 2, "inviter": 1, "voting": true, "list": list } }))
        .await;
    club
}

/// Deletes the rows and names, as that release did after 180 days.
async fn lose_names(club: &DuesBook) {
    let visit = club.site.visit("Hana").await;
    let mut transaction = visit.context().db.begin_write().await.unwrap();
    let db = transaction.connection();
    for delete in [
        "DELETE FROM invitees WHERE email = 'home@example.org'",
        "DELETE FROM private_texts WHERE body IN ('Nora', 'Walt')",
    ] {
        sqlx::query(delete).execute(&mut *db).await.unwrap();
    }
    add_texts(db, &club.address, &[], 0).await.unwrap();
    transaction.commit().await.unwrap();
}

async fn lost_names(club: &DuesBook) -> Vec<SeatId> {
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    members::lost_names(cx, group).await.unwrap()
}

#[tokio::test]
async fn unclaimed_rows_wait_for_two_members_and_missed_dues_become_a_draft() {
    let club = released_club().await;
    club.forget_after_181_days().await;
    assert_eq!(club.owed().await, [35_000, 35_000, 35_000, 0, 0]);
    assert!(club.has_task("Hana", TASK).await);
    let is_mailed = async || {
        club.read(|list| list.get(NORA).unwrap().may_be_mailed())
            .await
    };
    assert!(!is_mailed().await);

    club.change(NORA, json!({ "confirm": {} })).await;
    club.change(WALT, json!("dismiss")).await;
    assert!(is_mailed().await);
    assert!(!club.has_task("Hana", TASK).await);
    assert_eq!(club.debt(NORA).await, 5_000);
    let drafts = club.waiting("Hana").await;
    assert!(drafts[0].heading.starts_with("Dues from before"));
    club.answer("Hana", true).await.unwrap();
    assert_eq!(club.owed().await, [35_000, 35_000, 35_000, 35_000, 0]);

    club.forget_after_181_days().await;
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora");
    assert_eq!(club.traces_of("Walt").await, 0);
}

#[tokio::test]
async fn a_lost_name_is_typed_again_or_joined_to_the_second_account() {
    let club = released_club().await;
    club.pay(NORA.0, 25_000).await;
    club.pay(WALT.0, 1_000).await;
    lose_names(&club).await;
    assert_eq!(lost_names(&club).await, [NORA, WALT]);
    assert!(club.has_task("Hana", TASK).await);
    let account = club.account("Hana", NORA.0).await.unwrap();
    assert_eq!((&*account.name, account.owed), ("Name lost", -25_000));

    assert!(
        club.ask("Hana", NORA, json!({ "confirm": {} }))
            .await
            .is_err()
    );
    club.change(NORA, json!({ "confirm": { "name": "Nora Quinn" } }))
        .await;
    club.change(WALT, json!({ "join": { "account": 2 } })).await;
    club.pay(WALT.0, 500).await;
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora Quinn");
    assert_eq!(club.owed().await, [5_000, 3_500, 5_000, -20_000]);
    assert!(lost_names(&club).await.is_empty());
}
