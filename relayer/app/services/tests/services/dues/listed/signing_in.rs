//! Signing in long after the first invitation has ended, and applying to join.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::SeatId;
use folkmoot_services::invitations::{self, ProposedList, requests};
use folkmoot_services::paging::PageQuery;
use folkmoot_services::register::members::MemberList;
use folkmoot_services::{Error, books, personal_data};
use serde_json::json;

use super::DuesBook;

const APPLICATIONS: &str = "People have asked to join";

impl DuesBook {
    async fn invite_member(&self, number: SeatId) -> Result<ProposedList, Error> {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        invitations::invite_members(cx, group, &[number]).await
    }

    async fn uninvited(&self) -> Vec<String> {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        let list = MemberList::of(cx, group);
        let entries = list.without_open_places(cx.now());
        entries.map(|entry| entry.name.to_owned()).collect()
    }

    async fn apply(&self, name: &str, email: &str) {
        let visit = self.site.visit("Hedy").await;
        let (cx, group) = visit.in_group(&self.address);
        requests::set_link(cx, group, true).await.unwrap();
        let token = cx.profile(group).request_token;
        let stranger = self.site.visit("A stranger").await;
        requests::ask(stranger.context(), &token, name, email)
            .await
            .unwrap();
    }

    async fn admit_applicants(&self) {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        let waiting = requests::waiting(cx, group).await.unwrap();
        let ids: Vec<_> = waiting.into_iter().map(|request| request.id).collect();
        let list = requests::approve(cx, group, &ids).await.unwrap();
        self.decide(json!({ "invite": list.spec })).await;
    }
}

#[tokio::test]
async fn she_asks_a_year_later_and_keeps_her_account_and_bank_reference() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.pay(nora.0, 25_000).await;
    club.change(nora, json!({ "edit": { "email": "nora@example.net" } }))
        .await;
    for _ in 0..2 {
        club.forget_after_181_days().await;
    }
    let before = club.account("Hana", nora.0).await.unwrap();
    club.apply("nora", "Nora@example.net").await;
    assert!(club.has_task("Hana", APPLICATIONS).await);
    club.admit_applicants().await;
    assert!(!club.has_task("Hana", APPLICATIONS).await);
    club.site.join_late("Hana", &club.address, "Nora").await;

    let after = club.account("Nora", 4).await.unwrap();
    assert_eq!((after.owed, &after.reference), (40_000, &before.reference));
    club.pay(nora.0, 5_000).await;
    assert_eq!(club.owed().await, [65_000, 65_000, 65_000, 35_000, 65_000]);
    assert_eq!(
        club.read(|list| list.get(SeatId(4)).unwrap().number).await,
        nora
    );

    let visit = club.site.visit("Nora").await;
    personal_data::erase(visit.context(), &club.address, None, None)
        .await
        .unwrap();
    assert_eq!(club.traces_of("Nora").await, 0);
    assert_eq!(club.debt(nora).await, 35_000);
}

#[tokio::test]
async fn an_entry_has_at_most_one_seat_or_open_place() {
    let (club, nora) = DuesBook::with_absent_members().await;
    assert!(club.invite_member(nora).await.is_err());
    club.apply("Nora", "nora@example.org").await;
    assert!(club.has_task("Hana", "has asked for a link").await);
    assert!(club.uninvited().await.is_empty());

    club.forget_after_181_days().await;
    assert_eq!(club.uninvited().await, ["Nora", "Walt"]);
    let first = club.invite_member(nora).await.unwrap();
    let ExecuteMsg::Propose { proposal } = &first.message else {
        panic!("the club has no membership officer");
    };
    assert_eq!(proposal.title, "Invite 1 member to the site");
    let second = club.invite_member(nora).await.unwrap();
    club.decide(json!({ "invite": first.spec })).await;
    assert_eq!(club.uninvited().await, ["Walt"]);
    assert!(club.invite_member(nora).await.is_err());
    club.site.join_late("Hana", &club.address, "Nora").await;
    assert!(club.invite_member(nora).await.is_err());
    club.decide(json!({ "invite": second.spec })).await;
    assert!(
        club.site
            .issue_links("Hana", &club.address)
            .await
            .is_empty()
    );
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora, Walt");
}

#[tokio::test]
async fn removing_the_wrong_person_only_detaches_the_seat() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let mut links = club.site.issue_links("Hana", &club.address).await;
    links.retain(|link| link.name == "Nora");
    links[0].name = "Mallory".to_owned();
    club.site.join(&links[0]).await;
    club.wait_until("2026-03-05").await;
    assert_eq!(club.debt(SeatId(4)).await, 10_000);
    club.ask("Hugo", SeatId(4), json!("detach")).await.unwrap();
    club.answer_list("Hana", true).await.unwrap();
    club.decide(json!({ "remove_seat": { "seat": 4 } })).await;
    assert_eq!(club.uninvited().await, ["Nora"]);

    let visit = club.site.visit("Mallory").await;
    personal_data::erase(visit.context(), &club.address, None, None)
        .await
        .unwrap();
    assert!(club.account("Mallory", 4).await.is_err());
    club.wait_until("2026-05-05").await;
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora, Walt");
    assert_eq!(club.owed().await, [20_000; 5]);

    let list = club.invite_member(nora).await.unwrap();
    club.decide(json!({ "invite": list.spec })).await;
    club.site.join_late("Hana", &club.address, "Nora").await;
    assert_eq!(club.account("Nora", 5).await.unwrap().owed, 20_000);
}

#[tokio::test]
async fn after_the_inviter_has_left_the_members_stay_and_applications_arrive() {
    let (mut club, nora) = DuesBook::with_absent_members().await;
    // Kim shares Nora's address, but is somebody else.
    club.apply("Kim", "nora@example.org").await;
    assert!(club.has_task("Hana", APPLICATIONS).await);
    assert!(!club.has_task("Hugo", APPLICATIONS).await);
    club.leave("Hana").await;
    club.voters.remove(0);
    assert!(club.has_task("Hugo", APPLICATIONS).await);
    club.admit_applicants().await;
    assert_eq!(club.names().await, "Hugo, Hedy, Kim, Nora, Walt");
    assert!(club.invite_member(nora).await.is_ok());
}

#[tokio::test]
async fn a_row_with_her_first_reference_matches_income_that_was_recorded_for_her_seat() {
    let (club, nora) = DuesBook::with_absent_members().await;
    let reference = club.account("Hana", nora.0).await.unwrap().reference;
    let of_seat = club.account("Hana", 1).await.unwrap().reference;
    let printed = books::printed_reference;
    assert_eq!(reference.len(), 21);
    assert_eq!(printed(&reference), reference.replace(' ', ""));
    assert_eq!((of_seat.len(), printed(&of_seat)), (14, of_seat));
    club.site.join_late("Hana", &club.address, "Nora").await;
    club.pay(4, 5_000).await;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let file = format!("Date,Description,Amount,Balance\n2026-02-20,{reference},50.00,50.00");
    books::import_statement(cx, group, file.as_bytes())
        .await
        .unwrap();
    let rows = books::statement_view(cx, group).await.unwrap().rows;
    assert_eq!(json!(rows[0].state), "matched");
}

#[tokio::test]
async fn requests_of_one_block_are_listed_and_paged_in_the_order_of_their_arrival() {
    let (club, _) = DuesBook::with_absent_members().await;
    let names = ["Zoe", "Abe", "Max", "Bea", "Yan", "Cal", "Wyn"];
    for name in names {
        club.apply(name, &format!("{name}@example.net")).await;
    }
    let visit = club.site.visit(club.voters[0]).await;
    let (cx, group) = visit.in_group(&club.address);
    let waiting = requests::waiting(cx, group).await.unwrap();
    let listed: Vec<_> = waiting.into_iter().map(|request| request.name).collect();
    assert_eq!(listed, names);

    let mut query = PageQuery {
        cursor: None,
        limit: Some(3),
    };
    for expected in names.chunks(3) {
        let page = requests::page(cx, group, &query).await.unwrap();
        let paged: Vec<_> = page.items.into_iter().map(|request| request.name).collect();
        assert_eq!(paged, expected);
        query.cursor = page.next;
    }
    assert_eq!(query.cursor, None);
}
