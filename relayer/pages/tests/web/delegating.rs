//! Delegating a vote.

use folkmoot_api::action::Action;
use folkmoot_api::msg::DelegationView;
use folkmoot_rules::SeatId;

use super::assembly::open_assembly;
use super::meetings::call;
use super::motions::decide;
use super::remote_steps::save_page;
use super::{DAY, signer};

#[tokio::test]
async fn the_cap_on_proxies_is_stated_and_checked_before_signing() {
    let club = open_assembly(&[]).await;
    let fields = [("seat", "1"), ("until", "2026-03-01")];
    club.signs("Lou", "do/delegate", "review", &fields).await;
    club.opens("Kim", "delegations")
        .await
        .shows(200, "at most 1 of");
    club.opens("Kim", "do/delegate")
        .await
        .shows(200, "at most 1 of")
        .send("review", &fields)
        .await
        .shows(422, "the limit per delegate is 1");
    // Lou can still renew.
    club.signs("Lou", "do/delegate", "review", &fields).await;
}

#[tokio::test]
async fn a_delegation_covers_joint_decisions_by_default_and_the_delegate_is_told() {
    let club = open_assembly(&[]).await;
    let mut eve = club.member("Eve").await;
    for (choice, procedures, scope) in [
        (
            "",
            &["*", "upstream"][..],
            "All votes, including joint decisions",
        ),
        ("*own", &[][..], "All votes except joint decisions"),
        ("upstream", &["upstream"][..], "Only joint decisions"),
    ] {
        let fields = [
            ("seat", "1"),
            ("until", "2026-03-01"),
            ("procedure", choice),
        ];
        club.opens("Lou", "do/delegate")
            .await
            .send("review", &fields)
            .await
            .shows(200, scope);
        club.signs("Lou", "do/delegate", "review", &fields).await;
        let query = serde_json::json!({ "delegations": {} });
        let given: Vec<DelegationView> =
            club.world.client.smart(&club.group, &query).await.unwrap();
        assert_eq!(given[0].procedures, procedures);
        assert_eq!(given[0].until, 1_772_409_599, "2026-03-01 23:59:59 UTC");
        eve.open("/")
            .await
            .shows(200, "Lou has delegated their vote to you")
            .shows(200, scope);
    }
    club.member("Fay")
        .await
        .open("/")
        .await
        .lacks("has delegated");
    club.signs("Lou", "do/undelegate", "review", &[]).await;
    eve.open("/").await.lacks("has delegated");
}

#[tokio::test]
async fn sentences_give_a_members_number_only_if_she_has_a_namesake() {
    let club = open_assembly(&[]).await;
    let fields = [("seat", "1"), ("until", "2026-03-01")];
    club.signs("Lou", "do/delegate", "review", &fields).await;
    club.opens("Lou", "seats/8")
        .await
        .shows(200, "Delegates to Eve<")
        .lacks("8 (Lou)");
    let appoint = Action::Appoint {
        seat: SeatId(1),
        role: None,
        apprentice: false,
    };
    decide(&club, vec![appoint]).await;
    club.opens("Lou", "proposals/2")
        .await
        .shows(200, "ppoint Eve as a representative")
        .shows(200, "class=\"sentence\">appoint member 1 (Eve)");

    let mut seat = signer("Max");
    seat.name = "Eve".to_owned();
    decide(&club, vec![Action::AdmitSeat { seat }]).await;
    club.opens("Lou", "proposals/2")
        .await
        .shows(200, "ppoint Eve (1) as a representative");
}

#[tokio::test]
async fn the_ballot_and_the_minutes_say_whom_a_delegate_votes_for() {
    let club = open_assembly(&[]).await;
    let mut eve = club.member("Eve").await;
    let start = club.world.now().await + 5 * DAY;
    let meeting = call(&mut eve, &club.group, start).await;
    let fields = [("title", "Sundays"), ("meeting", &*meeting)];
    club.has_signed(&mut eve, "propose/statement", "review", &fields)
        .await;
    let fields = [
        ("title", "Board"),
        ("places", "1"),
        ("voting-method", "up-to"),
        ("meeting", &*meeting),
    ];
    club.has_signed(&mut eve, "propose/election", "review", &fields)
        .await;
    club.signs("Gus", "proposals/3", "stand", &[]).await;
    for (member, delegate) in [("Lou", "1"), ("Kim", "2")] {
        let fields = [("seat", delegate), ("until", "2026-03-01")];
        club.signs(member, "do/delegate", "review", &fields).await;
    }

    club.waits_until(start).await;
    let motion = "proposals/2";
    let vote_yes = async |name: &'static str| {
        let mut voter = club.opens(name, motion).await;
        voter.send("vote1", &[("choice", "yes")]).await;
        club.while_polling(voter.sign()).await;
    };
    club.opens("Fay", motion)
        .await
        .shows(200, "You are the delegate of Kim.");
    vote_yes("Kim").await;
    club.opens("Fay", motion).await.lacks("the delegate of");
    vote_yes("Fay").await;
    // Voting has started, so this comes too late for the motion.
    club.signs("Lou", "do/undelegate", "review", &[]).await;
    eve.open(&club.at(motion))
        .await
        .shows(200, "You are the delegate of Lou.");
    save_page(&eve, "delegates-ballot");
    vote_yes("Eve").await;
    eve.open(&club.at(motion))
        .await
        .shows(200, "You also voted on behalf of Lou.");
    club.opens("Lou", motion)
        .await
        .shows(200, "cast by delegate Eve");
    club.signs(
        "Fay",
        "proposals/3?for=7",
        "ballot",
        &[("candidate-3", "1")],
    )
    .await;

    club.skip(4).await;
    eve.open(&club.at(&format!("meetings/{meeting}")))
        .await
        .send("minutes", &[("chair", "2"), ("secretary", "1")])
        .await
        .shows(200, "Voted through a delegate (1): Lou (cast by Eve)")
        .shows(200, "Voted through a delegate (1): Kim (cast by Fay)");
    save_page(&eve, "minutes-with-delegates");
}
