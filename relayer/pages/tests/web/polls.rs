//! Polls and elections, and the proposals that they lead to.

use folkmoot_group::action::Action;
use folkmoot_rules::SeatId;

use super::{Browser, Club, DAY, between};

async fn signed_in<const N: usize>(club: &Club, names: [&'static str; N]) -> [Browser; N] {
    let mut all = Vec::new();
    for name in names {
        let mut browser = Browser::of(&club.relay, name).await;
        browser.sign_in(&club.at("polls")).await;
        all.push(browser);
    }
    all.try_into().ok().unwrap()
}

async fn answers<'b>(browser: &'b mut Browser, poll: &str, choice: &str) -> &'b mut Browser {
    browser
        .open(poll)
        .await
        .send("answer", &[("poll-answer", choice)])
        .await
}

#[tokio::test]
async fn a_poll_takes_one_answer_per_seat_until_it_closes_and_reports_a_tie() {
    let club = Club::open().await;
    let [mut eve, mut bea, mut ben, mut stranger] =
        signed_in(&club, ["Eve", "Bea", "Ben", "Mallory"]).await;
    let asked = |choices| {
        [
            ("poll-question", "Where to?"),
            ("choices", choices),
            ("period", "2"),
        ]
    };
    eve.send("poll", &asked("Lake"))
        .await
        .shows(422, "2 to 20 rows");
    eve.send("poll", &asked("Lake\nLake\nSea\u{202e}"))
        .await
        .shows(422, "Row 2")
        .shows(422, "Row 3");
    eve.send("poll", &asked("Lake\r\n<i>Hills\r\n\r\nשלום"))
        .await
        .shows(200, "aren&#39;t binding")
        .shows(200, "&#60;i&#62;Hills");
    let (poll, form) = (eve.path.clone(), club.at("propose/statement?poll=1"));
    answers(&mut eve, &poll, "3").await.shows(422, "Choose one");
    answers(&mut eve, &poll, "1").await;
    answers(&mut eve, &poll, "0")
        .await
        .shows(200, "You answered “Lake”");
    // Both wallets belong to the board's seat, so they count as one answer.
    answers(&mut bea, &poll, "0").await;
    answers(&mut ben, &poll, "2").await.shows(200, "2 of 4");
    answers(&mut stranger, &poll, "0")
        .await
        .shows(403, "You aren&#39;t a member");
    eve.open(&form).await.shows(409, "still open");

    club.world.advance(2 * DAY).await;
    club.settles().await;
    answers(&mut ben, &poll, "0")
        .await
        .shows(409, "wasn&#39;t counted")
        .shows(409, "a tie between “Lake” and")
        .shows(409, &form);
    eve.open(&format!("{poll}?table=result&format=json"))
        .await
        .shows(200, r#"{"answers":"0","choice":"<i>Hills"}]"#);
    eve.open(&form)
        .await
        .shows(200, "value=\"Where to?\"")
        .shows(
            200,
            "Lake: 1\nשלום: 1\n&#60;i&#62;Hills: 0\nIt&#39;s a tie between “Lake” and “שלום”.",
        );
    stranger
        .open(&form)
        .await
        .shows(403, "You aren&#39;t a member");
    assert!(
        !Browser::of(&club.relay, "Fay")
            .await
            .open(&form)
            .await
            .html
            .contains("Lake")
    );

    ben.open("/my-words?format=json")
        .await
        .shows(200, "\"answer\": \"שלום\"");
    ben.open(&poll)
        .await
        .send("delete-poll", &[])
        .await
        .shows(403, "Only the author");
    eve.open(&poll)
        .await
        .send("delete-poll", &[])
        .await
        .shows(200, "No polls");
    assert!(!club.world.has_on_disk("Hills"));
    ben.open("/my-words?format=json").await.shows(200, "[]");
}

#[tokio::test]
async fn an_election_leads_by_one_link_to_the_proposal_that_appoints_its_winner() {
    let club = Club::with_a_treasurer().await;
    let [mut eve] = signed_in(&club, ["Eve"]).await;
    let asked = |candidates| {
        [
            ("role", "treasurer"),
            ("candidates", candidates),
            ("period", "1"),
        ]
    };
    eve.send("election", &asked("Zoe\nAnn\n1"))
        .await
        .shows(422, "No member of this group")
        .shows(422, "earlier row");
    eve.send("election", &asked("1\nfay"))
        .await
        .shows(200, "Poll: treasurer");
    let poll = eve.path.clone();
    answers(&mut eve, &poll, "1").await;
    club.world.advance(DAY).await;
    club.settles().await;
    let link = club.at("propose/appoint?poll=1");
    eve.open(&poll)
        .await
        .shows(200, "“Fay” got the most answers")
        .shows(200, &link);
    eve.open(&link)
        .await
        .shows(200, "value=\"3\" required checked")
        .shows(200, "value=\"treasurer\" selected");
    let text = between(&eve.html, "dir=\"auto\">The members", "<").to_owned();
    assert!(text.contains("Fay: 1\nAnn: 0"), "{text}");
    let filled = [
        ("title", "Election"),
        ("seat", "3"),
        ("role", "treasurer"),
        ("text", &text),
    ];
    club.while_polling(eve.send("review", &filled).await.sign())
        .await;
    let appoints = Action::Appoint {
        seat: SeatId(3),
        role: Some("treasurer".to_owned()),
        apprentice: false,
    };
    assert_eq!(club.actions_of(2).await, [appoints]);
}

#[tokio::test]
async fn a_poll_that_is_sent_twice_opens_once_and_counts_only_current_members() {
    let club = Club::open().await;
    let [mut eve, mut fay] = signed_in(&club, ["Eve", "Fay"]).await;
    let fields = [
        ("poll-question", "Where to?"),
        ("choices", "Lake\nHills"),
        ("period", "2"),
    ];
    let poll = eve.send("poll", &fields).await.path.clone();
    club.world.advance(5).await;
    club.settles().await;
    assert_eq!(
        eve.open(&club.at("polls"))
            .await
            .send("poll", &fields)
            .await
            .path,
        poll
    );

    answers(&mut eve, &poll, "0").await;
    answers(&mut fay, &poll, "1")
        .await
        .shows(200, "2 of 4 answered");
    fay.open(&club.at("do/leave"))
        .await
        .send("review", &[])
        .await;
    club.while_polling(fay.sign()).await;
    eve.open(&poll).await.shows(200, "1 of 3 answered");
    club.world.advance(2 * DAY).await;
    club.settles().await;
    eve.open(&poll)
        .await
        .shows(200, "“Lake” got the most answers");
}

#[tokio::test]
async fn only_its_author_closes_a_poll_early_and_members_can_search_for_it() {
    let club = Club::open().await;
    let [mut eve, mut fay] = signed_in(&club, ["Eve", "Fay"]).await;
    let fields = [
        ("poll-question", "Which café?"),
        ("choices", "Lake\nHills"),
        ("period", "2"),
    ];
    let poll = eve.send("poll", &fields).await.path.clone();
    answers(&mut fay, &poll, "1").await.lacks("close-poll");
    fay.send("close-poll", &[])
        .await
        .shows(403, "Only the author");
    eve.send("close-poll", &[])
        .await
        .shows(200, "“Hills” got the most answers");
    answers(&mut fay, &poll, "0").await.shows(409, "has closed");
    fay.open("/search?search=cafe+which")
        .await
        .shows(200, &poll);
}
