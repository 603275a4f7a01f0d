//! How a room's winners take office, with and without the option "We elect in the room".

use folkmoot_api::action::{Action, ActionKind, Ground};
use folkmoot_api::charter::{Delegating, Refer, Stage};
use folkmoot_api::invitation::{BatchSpec, MEMBERSHIP_ROLE};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::special_rules::Topic;
use folkmoot_presets::officers;
use folkmoot_rules::{Choice, ProposalId, ReviewMode, SeatId, Seconds, Status};
use folkmoot_services::meetings::room::Step;
use folkmoot_services::notices::Delivery;
use folkmoot_services::oversight::add_review;
use folkmoot_services::rules::{self, Edit, Rulebook};
use harness::club::{NewClub, SWIMMERS};
use harness::site::DefaultSite;
use serde_json::json;

use super::hall::{DAY, Hall, OLD_BOARD, WINNERS, appoint, board_of, board_powers, name, spec};

impl Hall {
    /// A director objects, and the members then vote.
    pub async fn vote_after_objection(&self, id: ProposalId, yes: u32, no: u32) {
        self.vote(id, 17..=17, Choice::Block).await;
        while !self.has_second_round(id).await {
            assert!(!self.status(id).await.is_final());
            self.wait_days(1).await;
        }
        self.vote(id, 1..=yes, Choice::Yes).await;
        self.vote(id, 18 - no..=17, Choice::No).await;
        self.wait_days(14).await;
    }

    async fn has_second_round(&self, id: ProposalId) -> bool {
        let options = self
            .act(1, async |_, group| {
                group.proposal(id).unwrap().view.ballot_options
            })
            .await;
        options.choices().contains(&Choice::No)
    }

    pub async fn resign(&self, member: u32) {
        let role = Some("board".to_owned());
        self.site
            .sign(&name(member), &self.club, ExecuteMsg::Resign { role })
            .await;
    }

    async fn swimmers_decide(&self, club: &str, action: Action) {
        let proposal = spec("The workshop", vec![action]);
        self.site
            .sign("Sam", club, ExecuteMsg::Propose { proposal })
            .await;
        self.site.decide(club, &SWIMMERS, Choice::Yes).await;
    }
}

#[tokio::test]
async fn without_the_option_seven_members_cannot_seat_the_winners() {
    let hall = Hall::new().await;
    hall.wait_days(370).await;
    let sitting = hall.elect(&WINNERS).await;
    for (against, status) in [(0, Status::NoQuorum), (5, Status::Rejected)] {
        let id = sitting.confirm(0, 7).await;
        hall.vote(id, 18 - against..=17, Choice::No).await;
        hall.wait_days(8).await;
        assert_eq!(hall.status(id).await, status);
    }
    sitting.confirm(0, 12).await;
    assert_eq!(hall.holders("board").await, WINNERS);
}

#[tokio::test]
async fn with_the_wizards_defaults_one_proposal_replaces_officers_in_mid_term() {
    let names: Vec<_> = (1..=8).map(name).collect();
    let names: Vec<_> = names.iter().map(String::as_str).collect();
    let site = DefaultSite::empty().await;
    let club = site.found(&NewClub::new("Rowers", &names), 8).await;
    let hall = Hall { site, club };
    hall.wait_days(60).await;
    let winners = [("chair", 4), ("secretary", 1), ("treasurer", 5)];
    let sitting = hall.meet().await;
    for (role, winner) in winners {
        let key = sitting.add_election_to(role, 1, &[winner]).await;
        let agreed = json!({ "method": "agreed" });
        sitting.enter(&key, agreed).await.unwrap();
    }
    sitting.sign().await;
    let ready = [Step::Ready(sitting.prepared(0).await)];
    for item in 0..3 {
        assert_eq!(sitting.steps(item).await, ready);
    }
    sitting.confirm(0, 8).await;
    for (role, winner) in winners {
        assert_eq!(hall.holders(role).await, [winner], "{role}");
    }
}

#[tokio::test]
async fn a_winner_without_a_majority_causes_a_warning() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let key = sitting.add_election_to("chair", 1, &[4, 5, 6]).await;
    sitting.attend(1..=20).await;
    for (counts, is_plurality) in [([8, 7, 3], true), ([10, 5, 3], false)] {
        let mut votes = Vec::new();
        for (member, count) in (4..).zip(counts) {
            votes.push(json!({ "member": hall.number(member).await, "votes": count }));
        }
        sitting
            .enter(&key, json!({ "votes": votes }))
            .await
            .unwrap();
        let warnings = sitting.show().await.warnings.concat();
        assert_eq!(
            warnings.contains("more than half"),
            is_plurality,
            "{warnings}"
        );
    }
}

#[tokio::test]
async fn three_seat_the_winners_on_the_seventh_day() {
    for (resigning, winners) in [(&[][..], WINNERS), (&OLD_BOARD, WINNERS), (&[], [4, 5, 15])] {
        let hall = Hall::overdue().await;
        for director in resigning {
            hall.resign(*director).await;
        }
        let sitting = hall.elect(&winners).await;
        let id = sitting.confirm(0, 3).await;
        assert!(
            hall.notices(17, "/appointment/").await[0]
                .title
                .starts_with("Signed minutes support")
        );
        hall.wait_days(6).await;
        assert_eq!(sitting.steps(0).await, [Step::Confirming(id)]);
        hall.wait_days(1).await;
        assert_eq!(sitting.steps(0).await, [Step::Confirmed(id)]);
        assert_eq!(hall.holders("board").await, winners);
    }
}

#[tokio::test]
async fn an_invented_election_fails_with_two_voters_or_one_objection() {
    let hall = Hall::overdue().await;
    let of_two = hall.propose(appoint("board", &[1, 2])).await;
    hall.vote(of_two, 1..=2, Choice::Yes).await;
    let of_three = hall.propose(appoint("board", &[1, 2, 3])).await;
    hall.vote(of_three, 1..=3, Choice::Yes).await;
    hall.vote_after_objection(of_three, 3, 0).await;
    hall.wait_days(8).await;
    assert!(hall.status(of_two).await.is_final() && hall.status(of_three).await.is_final());
    assert_eq!(hall.holders("board").await, OLD_BOARD);
}

#[tokio::test]
async fn each_version_is_mailed_and_says_whether_minutes_support_it() {
    let hall = Hall::overdue().await;
    let proposal = hall.elect(&WINNERS).await.confirm(0, 3).await;
    let first = hall.notices(17, "/appointment/").await.remove(0);
    // A proposal can be amended only while an objection is being resolved.
    hall.vote(proposal, 17..=17, Choice::Block).await;
    while hall.status(proposal).await == Status::Open {
        hall.site.wait(DAY / 2).await;
    }
    let spec = appoint("board", &[2, 4, 5]);
    hall.site
        .sign(&name(2), &hall.club, ExecuteMsg::Amend { proposal, spec })
        .await;
    let second = hall.notices(17, "/appointment/").await.remove(0);
    assert_ne!(second.key, first.key);
    assert!(second.title.starts_with("No signed minutes"), "{second:?}");
    assert_eq!(second.mail.delivery, Delivery::Always);
}

#[tokio::test]
async fn after_an_objection_a_majority_with_the_usual_quorum_seats_the_winners() {
    for (yes, no) in [(7, 5), (9, 0)] {
        let hall = Hall::overdue().await;
        let id = hall.elect(&WINNERS).await.confirm(0, 3).await;
        hall.vote_after_objection(id, yes, no).await;
        assert_eq!(hall.holders("board").await, WINNERS, "{yes} to {no}");
    }
}

#[tokio::test]
async fn after_an_objection_a_tie_or_a_missed_quorum_fails_and_can_be_repeated() {
    let hall = Hall::overdue().await;
    let sitting = hall.elect(&WINNERS).await;
    let prepared = sitting.prepared(0).await;
    for (yes, no) in [(7, 0), (6, 6)] {
        let id = sitting.confirm(0, 3).await;
        hall.vote_after_objection(id, yes, no).await;
        let steps = sitting.steps(0).await;
        assert_eq!(steps, [Step::Failed(id), Step::Ready(prepared.clone())]);
    }
}

#[tokio::test]
async fn nobody_is_unseated_in_mid_term_and_the_winners_are_proposed_a_week_before_its_end() {
    let hall = Hall::with_option().await;
    let sitting = hall.elect(&WINNERS).await;
    let steps = sitting.steps(0).await;
    let [
        Step::Occupied {
            until: Some(until),
            recall: Some(recall),
            ..
        },
    ] = &steps[..]
    else {
        panic!("{steps:?}");
    };
    for early in [recall.clone(), appoint("board", &WINNERS)] {
        let id = hall.propose(early).await;
        hall.vote(id, 1..=3, Choice::Yes).await;
        hall.wait_days(16).await;
    }
    hall.site.wait(until - hall.now().await - 3_600).await;
    assert_eq!(hall.holders("board").await, OLD_BOARD);
    assert_eq!(sitting.steps(0).await.last(), steps.last());
    hall.site.wait(3_600).await;
    sitting.confirm(0, 3).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, WINNERS);
}

#[tokio::test]
async fn a_quorum_can_replace_the_board_in_mid_term() {
    let hall = Hall::with_option().await;
    let sitting = hall.elect(&WINNERS).await;
    let Step::Occupied { recall, .. } = sitting.steps(0).await.remove(0) else {
        panic!("the places are free");
    };
    hall.pass(recall.unwrap()).await;
    assert_eq!(hall.holders("board").await, WINNERS);
    assert_eq!(
        sitting.steps(0).await,
        [Step::Confirmed(hall.latest().await)]
    );
}

#[tokio::test]
async fn three_can_neither_add_invitations_nor_appoint_a_membership_officer() {
    let hall = Hall::overdue().await;
    let role = officers::office(MEMBERSHIP_ROLE);
    hall.change_rules(&[Edit::Role {
        role,
        holdover: false,
    }])
    .await;
    let mut with_invitations = appoint("board", &WINNERS);
    with_invitations.actions.push(Action::Invite(BatchSpec {
        count: 100,
        inviter: SeatId(2),
        voting: true,
        list: [7; 32].into(),
    }));
    for proposal in [with_invitations, appoint(MEMBERSHIP_ROLE, &[2])] {
        let id = hall.propose(proposal).await;
        hall.vote(id, 1..=3, Choice::Yes).await;
        hall.wait_days(24).await;
        assert_eq!(hall.status(id).await, Status::NoQuorum);
    }
}

#[tokio::test]
async fn a_directors_resignation_leaves_one_place_vacant() {
    let hall = Hall::new().await;
    hall.resign(17).await;
    hall.wait_days(1).await;
    let notice = hall.notices(4, "/vacant/").await.remove(0);
    assert!(
        notice.title.ends_with("and that place is vacant"),
        "{notice:?}"
    );
}

#[tokio::test]
async fn a_co_opted_director_gives_way_to_the_winner() {
    let hall = Hall::with_option().await;
    hall.resign(17).await;
    let co_option = hall.ask_board(appoint("board", &[14])).await;
    hall.vote(co_option, 15..=16, Choice::Yes).await;
    assert_eq!(hall.holders("board").await, [14, 15, 16]);
    hall.elect(&[4]).await.confirm(0, 3).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, [4, 15, 16]);
}

#[tokio::test]
async fn a_board_of_five_that_now_has_three_places_keeps_only_the_winners() {
    let hall = Hall::new().await;
    hall.change_rules(&[board_of(5)]).await;
    hall.pass(appoint("board", &[13, 14])).await;
    hall.change_rules(&[board_of(3), Edit::ElectInRoom(true)])
        .await;
    hall.wait_days(350).await;
    hall.elect(&[4, 5, 15]).await.confirm(0, 3).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, [4, 5, 15]);
}

#[tokio::test]
async fn a_winner_who_has_not_signed_in_takes_office_after_the_others() {
    let hall = Hall::with_option().await;
    for director in OLD_BOARD {
        hall.resign(director).await;
    }
    let sitting = hall.elect(&[4, 5, 30]).await;
    let first = sitting.confirm(0, 3).await;
    hall.wait_days(7).await;
    assert_eq!(
        sitting.steps(0).await,
        [Step::Confirmed(first), Step::SignIn(hall.number(30).await)]
    );
    assert_eq!(hall.notices(4, "room-sign-in").await.len(), 1);
    hall.site.join_late(&name(1), &hall.club, &name(30)).await;
    assert_eq!(hall.notices(30, "room-confirm").await.len(), 1);
    sitting.confirm(0, 3).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, [4, 5, 18]);
}

#[tokio::test]
async fn the_overseers_silence_allows_the_appointments() {
    let (hall, _) = overseen_hall().await;
    hall.elect(&WINNERS).await.confirm(0, 3).await;
    hall.wait_days(8).await;
    assert_eq!(hall.holders("board").await, OLD_BOARD);
    hall.wait_days(16).await;
    assert_eq!(hall.holders("board").await, WINNERS);
}

/// Returns a hall whose appointments the Swimmers review, and their address.
async fn overseen_hall() -> (Hall, String) {
    let hall = Hall::overdue().await;
    let house = hall.site.add_club("Swimmers", &SWIMMERS).await;
    let response_time = Seconds::days(15);
    let group = hall.club.clone();
    hall.swimmers_decide(
        &house,
        Action::BecomeHouse {
            group: group.clone(),
            response_time,
        },
    )
    .await;
    hall.pass(spec(
        "Oversight",
        vec![Action::AppointHouse {
            group: house.clone(),
            response_time,
        }],
    ))
    .await;
    let review = Stage::Refer(Refer {
        house: house.clone(),
        mode: ReviewMode::Optimistic,
        window: response_time,
        min_height_delta: 0,
    });
    let actions = hall
        .act(2, async |cx, group| {
            let mut next = Rulebook::of(group);
            add_review(&mut next.charter, ActionKind::Seats, "reviewed", &review);
            rules::actions(cx, group, &next).unwrap()
        })
        .await;
    hall.pass(spec("Reviews", actions)).await;
    (hall, house)
}

#[tokio::test]
async fn vetoed_appointments_are_not_made_by_confirming_them_again() {
    let (hall, house) = overseen_hall().await;
    let group = hall.club.clone();
    let sitting = hall.elect(&WINNERS).await;
    let proposal = sitting.confirm(0, 3).await;
    hall.wait_days(8).await;
    hall.swimmers_decide(
        &house,
        Action::Veto {
            group,
            proposal,
            ground: Ground::CaptureOrMalice,
        },
    )
    .await;
    assert_eq!(hall.status(proposal).await, Status::Vetoed);
    sitting.confirm(0, 3).await;
    hall.wait_days(8).await;
    hall.wait_days(16).await;
    assert_ne!(hall.holders("board").await, WINNERS);
}

#[tokio::test]
async fn the_option_excludes_secret_elections_delegated_consent_and_an_office_that_spends_coins() {
    let hall = Hall::with_option().await;
    let coins = board_powers(vec![Topic::pay("ustake", 10, 100, Seconds::days(30))]);
    for (edit, code) in [
        (
            Edit::Delegation(Delegating::Everywhere),
            "rules-room-delegation",
        ),
        (coins, "rules-room-coins"),
    ] {
        let edits = [edit, Edit::ElectInRoom(false)];
        assert_eq!(hall.rule_change(&edits[..1]).await.unwrap_err().code, code);
        hall.rule_change(&edits).await.unwrap();
    }
    let mut rules = hall.act(1, async |_, group| Rulebook::of(group)).await;
    rules.set_room_elections(false);
    rules.bylaws.as_mut().unwrap().secret_elections = true;
    rules.set_room_elections(true);
    assert!(!rules.bylaws.unwrap().secret_elections);
}
