//! The list of members. Nora and Walt are founding members who ignore their invitations. Hana keeps the list.

mod changes;
mod ended_seats;
mod joining;
mod later_lists;
mod older_lists;
mod own_rates;
mod signing_in;

use folkmoot_rules::SeatId;
use folkmoot_services::Error;
use folkmoot_services::members;
use folkmoot_services::members::routes::ListRequest;
use folkmoot_services::personal_data::register;
use folkmoot_services::query::Query;
use folkmoot_services::register::members::MemberList;
use harness::club::{HIKERS, NewClub};
use harness::site::{DefaultSite, input};
use serde_json::{Value, json};

use super::{DuesBook, rate};

fn founders() -> NewClub {
    NewClub::new("Hikers", &[&HIKERS[..], &["Nora", "Walt"]].concat())
}

impl DuesBook {
    /// The dues are $50 a month from February 2026, and it is the 20th of that month.
    async fn founded_by(answers: NewClub) -> Self {
        let site = DefaultSite::empty().await;
        let address = site.found(&answers, HIKERS.len()).await;
        let club = Self::of_hikers((site, address));
        club.wait_until("2026-02-20").await;
        club.set_dues(rate(5_000, "month", "2026-02-01")).await;
        club
    }

    /// Also returns Nora's number.
    async fn with_absent_members() -> (Self, SeatId) {
        let club = Box::pin(Self::founded_by(founders())).await;
        let nora = club.account_named("Nora").await.unwrap();
        (club, nora)
    }

    /// Reads the list as Hedy, who stays a member in every test.
    async fn read<T>(&self, read: impl FnOnce(&MemberList<'_>) -> T) -> T {
        let visit = self.site.visit("Hedy").await;
        let (cx, group) = visit.in_group(&self.address);
        read(&MemberList::of(cx, group))
    }

    async fn names(&self) -> String {
        self.read(|list| {
            list.members()
                .map(|entry| entry.name)
                .collect::<Vec<_>>()
                .join(", ")
        })
        .await
    }

    async fn debt(&self, number: SeatId) -> i64 {
        self.account("Hana", number.0).await.unwrap().owed
    }

    async fn ask(&self, name: &str, member: SeatId, change: Value) -> Result<bool, Error> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        let changes = input(json!([{ "member": member, "change": change }]));
        Ok(Box::pin(members::request(cx, group, changes))
            .await?
            .is_waiting)
    }

    async fn list_requests(&self, name: &str) -> Vec<ListRequest> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        Box::pin(members::waiting(cx, group)).await.unwrap()
    }

    /// Answers the oldest waiting request.
    async fn answer_list(&self, name: &str, confirm: bool) -> Result<(), Error> {
        let id = self.list_requests("Hana").await.remove(0).id;
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        let answer = input(json!({ "id": id, "confirm": confirm }));
        Box::pin(members::answer(cx, group, answer)).await.map(drop)
    }

    async fn change(&self, member: SeatId, change: Value) {
        assert!(self.ask("Hana", member, change).await.unwrap());
        self.answer_list("Hedy", true).await.unwrap();
    }

    async fn has_task(&self, name: &str, title: &str) -> bool {
        let titles = crate::officers_notices::titles(&self.site, &self.address, name);
        titles.await.contains(title)
    }
}

#[tokio::test]
async fn a_member_who_never_signs_in_keeps_her_name_and_owes_dues_for_two_years() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.pay(nora.0, 25_000).await;
    for _ in 0..4 {
        club.forget_after_181_days().await;
        club.decide(json!({ "appoint": { "seat": 1, "role": "treasurer" } }))
            .await;
    }
    club.wait_until("2028-04-20").await;
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Nora, Walt");
    let walt = club.account_named("Walt").await.unwrap();
    assert_eq!(club.debt(walt).await, 135_000);
    assert_eq!(club.debt(nora).await, 110_000);
    assert_eq!(club.owed().await.len(), 5);
}

#[tokio::test]
async fn an_entry_is_in_the_downloads_and_reports_but_gives_no_vote_on_the_site() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.pay(nora.0, 5_000).await;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let counts = members::counts(cx, group).unwrap();
    assert_eq!((counts.voters, counts.signed_in_voters), (5, 3));
    assert_eq!(group.state.about.group.electorate.seats, 3);

    let downloaded = register::all(cx, group).await.unwrap();
    assert_eq!(downloaded.len(), 5);
    let row = downloaded.iter().find(|row| row.number == nora.0).unwrap();
    assert_eq!((&*row.name, &*row.email), ("Nora", "nora@example.org"));

    let amount = cosmwasm_std::Coin::new(5_000_u32, folkmoot_api::books::denom("USD"));
    let report = super::accounts::dues(cx, group, &amount, &(0..u64::MAX))
        .await
        .unwrap();
    assert_eq!(
        (report.owing, report.settled, report.from_others.len()),
        (5, 1, 0)
    );
}

#[tokio::test]
async fn somebody_who_is_only_invited_owes_nothing_and_is_forgotten() {
    let club = DuesBook::founded_by(founders().with(&[("list-kind", "invited")])).await;
    let nora = club.account_named("Nora").await.unwrap();
    assert_eq!(club.names().await, "Hana, Hugo, Hedy");
    assert_eq!(club.debt(nora).await, 0);
    assert!(
        !club
            .read(|list| list.get(nora).unwrap().may_be_mailed())
            .await
    );

    let walt = club.account_named("Walt").await.unwrap();
    club.change(walt, json!({ "confirm": {} })).await;
    club.forget_after_181_days().await;
    assert_eq!(club.account_named("Nora").await, None);
    assert_eq!(club.names().await, "Hana, Hugo, Hedy, Walt");
    let revived = club
        .ask("Hana", nora, json!({ "confirm": { "name": "A stranger" } }))
        .await;
    assert_eq!(revived.unwrap_err().code, "no-such-account");
}

#[tokio::test]
async fn a_search_finds_members_without_seats_by_any_part_of_their_names() {
    let (club, _) = DuesBook::with_absent_members().await;
    for (typed, expected) in [
        ("NÓR", "Nora"),
        ("ora no", "Nora"),
        ("a", "Hana Nora Walt"),
        ("lt", "Walt"),
        ("nora walt", ""),
        ("norm", ""),
    ] {
        let query = Query::new(typed);
        let found = club
            .read(|list| {
                list.search(&query)
                    .map(|entry| entry.name)
                    .collect::<Vec<_>>()
                    .join(" ")
            })
            .await;
        assert_eq!(found, expected, "{typed}");
    }
}
