//! Editing, ending, restoring and erasing an entry.

use folkmoot_rules::SeatId;
use folkmoot_services::invitations::routes::PersonalLink;
use folkmoot_services::invitations::{self, BatchView, Outcome, Usability};
use folkmoot_services::members::mail::ChangeMail;
use folkmoot_services::{members, personal_data};
use harness::site::input;
use serde_json::json;

use super::DuesBook;

const TASK: &str = "Confirm changes to the list";

impl DuesBook {
    /// Counts the rows of the list's tables that contain a word.
    pub(super) async fn traces_of(&self, word: &str) -> i64 {
        let visit = self.site.visit("Hana").await;
        let count = sqlx::query_scalar(
            "SELECT count(*) FROM (SELECT body AS text FROM private_texts UNION ALL SELECT name || email FROM invitees \
             UNION ALL SELECT change FROM member_changes UNION ALL SELECT name || email FROM member_change_mail) \
             WHERE text LIKE '%' || $1 || '%'",
        );
        count
            .bind(word)
            .fetch_one(visit.context().db.readers())
            .await
            .unwrap()
    }

    /// Issues new links, and returns Nora's.
    async fn link_for_nora(&self) -> PersonalLink {
        let mut links = self
            .site
            .issue_links("Hana", &self.address)
            .await
            .into_iter();
        links.find(|link| link.name == "Nora").unwrap()
    }

    /// Records how a link that works has left the site.
    async fn deliver(&self, link: &PersonalLink, outcome: Outcome) {
        let visit = self.site.visit("Nora").await;
        let cx = visit.context();
        let opened = invitations::open(cx, token_of(link)).await.unwrap();
        let Usability::Open { invitation, .. } = &opened.usability else {
            panic!("the link doesn't work");
        };
        invitations::record_delivery(cx.db, &opened.invitee, &invitation.key, outcome, None)
            .await
            .unwrap();
    }

    async fn is_closed(&self, link: &PersonalLink) -> bool {
        let visit = self.site.visit("Nora").await;
        let opened = invitations::open(visit.context(), token_of(link)).await;
        matches!(opened.unwrap().usability, Usability::Closed)
    }
}

fn token_of(link: &PersonalLink) -> &str {
    link.link.split(['/', '#']).nth_back(1).unwrap()
}

#[tokio::test]
async fn a_new_address_ends_the_link_that_was_mailed_to_the_old_one() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let mailed = club.link_for_nora().await;
    club.deliver(&mailed, Outcome::Sent).await;
    for email in ["quinn@example.net", "quinn@example.com"] {
        club.change(nora, json!({ "edit": { "email": email } }))
            .await;
        assert!(club.is_closed(&mailed).await);
    }

    let replacement = club.link_for_nora().await;
    assert_eq!(replacement.email, "quinn@example.com");
    club.site.join(&replacement).await;
}

#[tokio::test]
async fn a_new_address_stops_a_link_that_is_waiting_to_be_mailed() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let link = club.link_for_nora().await;
    let visit = club.site.visit("Nora").await;
    let cx = visit.context();
    let queued = invitations::open(cx, token_of(&link)).await.unwrap();
    let Usability::Open { invitation, .. } = &queued.usability else {
        panic!("the link doesn't work");
    };
    let (cache, key) = (cx.invitations(), &invitation.key);
    let is_mailed = || invitations::is_usable(cx.db, cache, cx.chain, &queued.invitee, key);
    assert!(is_mailed().await.unwrap());
    let edit = json!({ "edit": { "email": "quinn@example.net" } });
    club.change(nora, edit).await;
    assert!(!is_mailed().await.unwrap());
}

#[tokio::test]
async fn a_new_address_ends_a_link_that_is_just_being_mailed() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let link = club.link_for_nora().await;
    let visit = club.site.visit("Nora").await;
    let cx = visit.context();
    let sent = invitations::open(cx, token_of(&link)).await.unwrap();
    let Usability::Open { invitation, .. } = &sent.usability else {
        panic!("the link doesn't work");
    };
    let edit = json!({ "edit": { "email": "quinn@example.net" } });
    club.change(nora, edit).await;
    invitations::record_delivery(cx.db, &sent.invitee, &invitation.key, Outcome::Sent, None)
        .await
        .unwrap();
    assert!(club.is_closed(&link).await);
}

#[tokio::test]
async fn a_new_address_leaves_a_printed_link_working() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let printed = club.link_for_nora().await;
    club.deliver(&printed, Outcome::Printed).await;
    let edit = json!({ "edit": { "email": "quinn@example.net" } });
    club.change(nora, edit).await;
    assert!(!club.is_closed(&printed).await);
}

#[tokio::test]
async fn an_edit_needs_the_keeper_and_a_second_member_and_is_logged_and_reported() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let edit = json!({ "edit": { "name": "Nora Quinn", "email": "quinn@example.net" } });
    assert_eq!(
        club.ask("Hugo", nora, edit.clone())
            .await
            .unwrap_err()
            .status,
        403
    );
    for _ in 0..2 {
        assert!(club.ask("Hana", nora, edit.clone()).await.unwrap());
    }
    assert_eq!(club.list_requests("Hedy").await.len(), 1);
    assert!(club.list_requests("Hugo").await.is_empty());
    assert!(club.has_task("Hedy", TASK).await);
    assert_eq!(
        club.answer_list("Hana", true).await.unwrap_err().status,
        403
    );
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora, Walt");

    club.answer_list("Hedy", true).await.unwrap();
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora Quinn, Walt");
    assert!(!club.has_task("Hedy", TASK).await);
    let visit = club.site.visit("Hugo").await;
    let (cx, group) = visit.in_group(&club.address);
    let log = members::log_page(cx, group, &input(json!({})))
        .unwrap()
        .items;
    assert_eq!(
        (log[0].author, log[0].confirmed_by),
        (SeatId(1), Some(SeatId(3)))
    );
    assert!(!json!(log).to_string().contains('@'), "{log:?}");
    assert_eq!(members::person(cx, group, nora).unwrap().email, None);
    let mail = ChangeMail::unsent(cx.db).await.unwrap();
    assert_eq!(
        (&*mail[0].email, &*mail[0].topic),
        ("nora@example.org", "address")
    );
}

#[tokio::test]
async fn identical_requests_at_the_same_moment_wait_as_one() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let ask = || club.ask("Hana", nora, json!("end"));
    let (first, second, third) = tokio::join!(ask(), ask(), ask());
    assert!(first.unwrap() && second.unwrap() && third.unwrap());
    assert_eq!(club.list_requests("Hedy").await.len(), 1);
    club.answer_list("Hedy", false).await.unwrap();
    assert!(club.list_requests("Hedy").await.is_empty());
}

#[tokio::test]
async fn a_change_lapses_when_it_is_discarded_or_its_member_signs_in() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.ask("Hana", nora, json!("end")).await.unwrap();
    club.answer_list("Hedy", false).await.unwrap();
    let edit = json!({ "edit": { "email": "thief@example.net" } });
    club.ask("Hana", nora, edit.clone()).await.unwrap();
    club.site.join_late("Hana", &club.address, "Nora").await;
    assert!(club.list_requests("Hedy").await.is_empty());
    assert_eq!(club.traces_of("thief").await, 0);
    for change in [edit, json!("erase")] {
        let refusal = club.ask("Hana", nora, change).await.unwrap_err();
        assert!(refusal.detail.contains("has signed in"), "{refusal:?}");
    }
    club.leave("Nora").await;
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Walt");
    assert!(club.ask("Hana", nora, json!("restore")).await.is_err());
}

#[tokio::test]
async fn ending_stops_the_dues_and_keeps_the_debt_and_restoring_skips_the_gap() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.wait_until("2026-03-10").await;
    let links = club.site.issue_links("Hana", &club.address).await;
    club.change(nora, json!("end")).await;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    assert_eq!(
        BatchView::load(cx, group, 1)
            .await
            .unwrap()
            .counts()
            .need_link,
        1
    );
    let opened = invitations::open(cx, token_of(&links[0])).await.unwrap();
    assert!(
        matches!(opened.usability, Usability::Closed),
        "{}",
        opened.name
    );

    club.forget_after_181_days().await;
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Walt");
    assert_eq!(club.debt(nora).await, 10_000);
    club.change(nora, json!("restore")).await;
    assert_eq!(club.debt(nora).await, 15_000);
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora, Walt");
}

#[tokio::test]
async fn where_only_two_have_signed_in_silence_confirms_after_two_weeks() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.leave("Hugo").await;
    assert!(club.ask("Hana", nora, json!("end")).await.unwrap());
    club.site.wait(14 * 86_400).await;
    assert!(!club.has_task("Hedy", TASK).await);
    assert_eq!(club.names().await, "Hana, Hedy, Walt");
}

#[tokio::test]
async fn the_keeper_exports_and_erases_her_data_and_the_amounts_stay() {
    for privacy in ["members", "public"] {
        let club = DuesBook::founded_by(super::founders().with(&[("privacy", privacy)])).await;
        let nora = club.account_named("Nora").await.unwrap();
        club.change(nora, json!({ "edit": { "name": "Nora Quinn" } }))
            .await;
        let visit = club.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&club.address);
        let data = members::export(cx, group, nora).await.unwrap();
        assert_eq!(data.entry.email.as_deref(), Some("nora@example.org"));
        assert_eq!((data.changes.len(), data.account.len()), (1, 1));
        assert!(members::export(cx, group, SeatId(2)).await.is_err());

        club.ask("Hana", nora, json!("erase")).await.unwrap();
        let shown = club.list_requests("Hedy").await[0].details.concat();
        assert!(shown.contains("Owes") && shown.contains("50"), "{shown}");
        club.answer_list("Hedy", true).await.unwrap();
        // The other links of a public group's open batch depend on her row.
        assert_eq!(club.traces_of("Nora").await, i64::from(privacy == "public"));
        club.site.join_late("Hana", &club.address, "Walt").await;
        club.forget_after_181_days().await;
        assert_eq!(club.traces_of("Nora").await, 0);
        assert_eq!(club.debt(nora).await, 5_000);
        assert_eq!(club.names().await, "Hana, Hugo, Hedy, Walt");
    }
}

#[tokio::test]
async fn a_members_erasure_spares_the_entry_that_shares_his_address() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.change(nora, json!({ "edit": { "email": "hugo@example.org" } }))
        .await;
    club.forget_after_181_days().await;
    let visit = club.site.visit("Hugo").await;
    personal_data::erase(visit.context(), &club.address, None, None)
        .await
        .unwrap();
    assert_eq!(club.account_named("Nora").await, Some(nora));
}
