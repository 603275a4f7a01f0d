//! A round of mail skips the subscribers whose notices a ballot can't have changed.

use folkmoot_booth::Selection;

use super::assembly::{NAMES, appoints_tellers, open_assembly, votes_in_secret};
use super::coop::{Coop, corner_shop};
use super::{Browser, Club, between};

/// Runs a round of mail, and returns the number of visits since the site started.
async fn visits(club: &Club) -> u64 {
    club.mail().await;
    club.relay.site().unwrap().mailer.visits()
}

/// Returns a co-op in which all four members get mail.
async fn subscribed_coop(preset: &str) -> (Coop, [Browser; 3]) {
    let answers = corner_shop("members").with(&[("preset", preset), ("budget", "")]);
    let (coop, members) = Coop::gathered(answers).await;
    coop.club.mail().await;
    coop.club.subscribe("Eve", "eve@example.org").await;
    (coop, members)
}

#[tokio::test]
async fn a_ballot_that_decides_nothing_costs_one_visit() {
    let (coop, [mut ada, mut bo, _]) = subscribed_coop("consumer-cooperative").await;
    let club = &coop.club;
    let before = visits(club).await;
    coop.act(
        &mut ada,
        "propose/statement",
        "review",
        &[("title", "Open on Sundays")],
    )
    .await;
    assert_eq!(visits(club).await - before, 4);

    let page = format!("proposals/{}", coop.view().await.proposals);
    for (voter, choice, reason) in [(&mut ada, "yes", ""), (&mut bo, "abstain", "I am away")] {
        let before = visits(club).await;
        let fields = [("choice", choice), ("reason", reason)];
        coop.act(voter, &page, "vote1", &fields).await;
        assert_eq!(visits(club).await - before, 1, "{choice}");
    }
}

#[tokio::test]
async fn an_objection_is_a_change_for_everybody() {
    let (coop, [mut ada, mut bo, _]) = subscribed_coop("consensus-community").await;
    let title = [("title", "Open on Sundays")];
    coop.act(&mut ada, "propose/statement", "review", &title)
        .await;
    let page = format!("proposals/{}", coop.view().await.proposals);
    let before = visits(&coop.club).await;
    let fields = [("choice", "block"), ("reason", "We need a day off")];
    coop.act(&mut bo, &page, "vote1", &fields).await;
    assert_eq!(visits(&coop.club).await - before, 4);
}

async fn subscribe_four(club: &Club) {
    for name in &NAMES[..4] {
        club.subscribe(name, &format!("{name}@example.org")).await;
    }
}

#[tokio::test]
async fn a_delegates_ballot_also_visits_the_member_whom_it_represents() {
    let club = open_assembly(&[]).await;
    subscribe_four(&club).await;
    let fields = [("seat", "1"), ("until", "2026-03-01")];
    club.signs("Fay", "do/delegate", "review", &fields).await;
    let title = [("title", "Sundays")];
    club.signs("Eve", "propose/statement", "review", &title)
        .await;
    let before = visits(&club).await;
    club.signs("Eve", "proposals/2", "vote1", &[("choice", "yes")])
        .await;
    assert_eq!(visits(&club).await - before, 2);
}

#[tokio::test]
async fn a_ballot_in_an_election_costs_one_visit_and_the_others_are_still_reminded() {
    let club = super::elections::call("up-to").await;
    subscribe_four(&club).await;
    club.skip(1).await;
    let ballot = [("candidate-1", "1")];
    club.signs("Eve", "proposals/2", "ballot", &ballot).await;

    let mut fay = club.member("Fay").await;
    let before = visits(&club).await;
    fay.open(&club.at("proposals/2")).await;
    fay.send("ballot", &ballot).await;
    club.while_polling(fay.sign()).await;
    assert_eq!(visits(&club).await - before, 1);

    club.skip(2).await;
    let mut reminders = club.mail().await;
    reminders.retain(|mail| between(mail, "Subject: ", "\n").contains("last chance"));
    let mut reminded: Vec<_> = reminders
        .iter()
        .map(|mail| between(mail, "To: ", "@").to_lowercase())
        .collect();
    reminded.sort();
    assert_eq!(reminded, ["gus", "hal"]);
}

#[tokio::test]
async fn a_secret_ballot_costs_one_visit() {
    let club = open_assembly(&["notice-for-statement"]).await;
    appoints_tellers(&club).await;
    subscribe_four(&club).await;
    let page = "proposals/3";
    let title = [("title", "Sundays")];
    club.signs("Eve", "propose/statement", "review", &title)
        .await;
    for name in ["Eve", "Fay"] {
        club.signs(name, page, "demand-secrecy", &[]).await;
    }
    club.skip(1).await;
    for (seat, name) in (1..=2).zip(NAMES) {
        let before = visits(&club).await;
        votes_in_secret(&club, name, page, seat, &Selection::Yes).await;
        assert_eq!(visits(&club).await - before, 1, "{name}");
    }
}
