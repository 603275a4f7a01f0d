//! Attendance, results, adjournments and a board's own meetings.

use folkmoot_api::charter::Delegating;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::SeatId;
use folkmoot_services::meetings::room::{self, Outcome};
use folkmoot_services::meetings::{self, Meeting, MeetingRecord};
use folkmoot_services::notices::{Delivery, Kind};
use folkmoot_services::rules::Edit;
use harness::site::input;
use serde_json::json;

use super::hall::{DAY, Hall, Sitting, board_of, name, spec};

#[tokio::test]
async fn the_quorum_counts_the_list_and_each_proxy_once() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    sitting.attend(11..=24).await;
    let roll = sitting.show().await.roll;
    assert_eq!((roll.voters, roll.present, roll.quorum), (32, 14, 16));
    // Member 12 is present herself, and member 2 isn't there to use a proxy.
    for (member, holder, represented) in [
        (30, 20, 15),
        (30, 21, 15),
        (12, 20, 15),
        (31, 2, 15),
        (4, 11, 16),
    ] {
        let proxy =
            json!({ "member": hall.number(member).await, "holder": hall.number(holder).await });
        sitting
            .record(1, json!({ "proxies": [proxy] }))
            .await
            .unwrap();
        assert_eq!(
            sitting.show().await.roll.represented(),
            represented,
            "{proxy}"
        );
    }
    hall.site.join_late(&name(1), &hall.club, &name(20)).await;
    hall.act(20, async |cx, group| {
        meetings::check_in(cx, group, sitting.id).await.unwrap()
    })
    .await;
    assert_eq!(sitting.show().await.roll.present, 14);
}

#[tokio::test]
async fn figures_that_contradict_the_rules_get_a_warning_and_stand() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    sitting.attend(1..=20).await;
    let key = sitting
        .add(spec("Open on Sundays", Vec::new()).into())
        .await;
    let cases = [
        (json!({ "yes": 11, "no": 9 }), Outcome::Passed, ""),
        (json!({ "yes": 10, "no": 10 }), Outcome::Lost, ""),
        (
            json!({ "yes": 10 }),
            Outcome::NotReached,
            "both for and against",
        ),
        (json!({ "method": "agreed" }), Outcome::Passed, ""),
        (
            json!({ "method": "casting_vote", "yes": 10, "no": 10, "outcome": "passed" }),
            Outcome::Passed,
            "",
        ),
        (
            json!({ "method": "lot" }),
            Outcome::NotReached,
            "is missing",
        ),
        (
            json!({ "yes": 4, "no": 16, "outcome": "passed" }),
            Outcome::Passed,
            "a different result",
        ),
        (json!({ "yes": 21, "no": 0 }), Outcome::Passed, "more votes"),
    ];
    for (result, outcome, warning) in cases {
        sitting.enter(&key, result.clone()).await.unwrap();
        let shown = sitting.show().await;
        assert_eq!(shown.questions[0].decision.outcome, outcome, "{result}");
        assert_eq!(shown.warnings.is_empty(), warning.is_empty(), "{shown:?}");
        assert!(shown.warnings.concat().contains(warning), "{shown:?}");
    }
}

#[tokio::test]
async fn a_casting_vote_gets_a_warning_where_a_simple_majority_is_too_little() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    sitting.attend(1..=20).await;
    let change = hall.rule_change(&[board_of(5)]).await.unwrap();
    let key = sitting.add(change.into()).await;
    for (outcome, warnings) in [("passed", 1), ("lost", 0)] {
        let result = json!({ "method": "casting_vote", "yes": 10, "no": 10, "outcome": outcome });
        sitting.enter(&key, result).await.unwrap();
        assert_eq!(sitting.show().await.warnings.len(), warnings, "{outcome}");
    }
}

#[tokio::test]
async fn an_adjourned_motion_keeps_its_amendments() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let key = sitting
        .add(hall.payment("Freezer", 4_000).await.into())
        .await;
    let amount = json!({ "denom": hall.denom().await, "amount": "250000" });
    let amendment =
        json!({ "title": "Used freezer", "text": "At most five years old", "amount": amount });
    sitting.enter(&key, amendment).await.unwrap();
    let amended = sitting.show().await.questions.remove(0).decision.decided;
    let next = input(json!({ "at": hall.now().await + 7 * DAY }));
    let id = hall
        .act(1, async |cx, group| {
            meetings::adjourn(cx, group, sitting.id, next).await
        })
        .await
        .unwrap();
    let continued = Sitting { hall: &hall, id }.show().await;
    assert_eq!(continued.questions[0].decision.item.question, amended);
    assert_eq!(amended.title, "Used freezer");
}

#[tokio::test]
async fn a_lot_settles_a_tie_for_the_last_place() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let key = sitting.add_election(2, &[4, 5, 30]).await;
    let [first, second, third] = [
        hall.number(4).await,
        hall.number(5).await,
        hall.number(30).await,
    ];
    let votes = [(first, 17), (second, 9), (third, 9)]
        .map(|(member, votes)| json!({ "member": member, "votes": votes }));
    sitting
        .enter(&key, json!({ "votes": votes }))
        .await
        .unwrap();
    let tied = sitting.show().await;
    assert_eq!(tied.questions[0].decision.winners, [first]);
    assert!(tied.warnings[0].contains("After a tie"), "{tied:?}");
    for elected in [
        json!([first, second, third]),
        json!([first, first]),
        json!([9]),
    ] {
        assert_eq!(
            sitting
                .enter(&key, json!({ "elected": elected }))
                .await
                .unwrap_err()
                .status,
            400
        );
    }
    sitting
        .enter(
            &key,
            json!({ "votes": votes, "method": "lot", "elected": [third] }),
        )
        .await
        .unwrap();
    assert_eq!(
        sitting.show().await.questions[0].decision.winners,
        [third, first]
    );
}

#[tokio::test]
async fn two_editors_can_save_at_once_and_more_often_than_the_limit_on_posts() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let first = sitting.add(spec("First", Vec::new()).into()).await;
    let second = sitting.add(spec("Second", Vec::new()).into()).await;
    for yes in 0..105 {
        let change = |key| json!({ "items": [{ "key": key, "result": { "yes": yes } }] });
        tokio::try_join!(
            sitting.record(1, change(&first)),
            sitting.record(3, change(&second))
        )
        .unwrap();
        for question in sitting.show().await.questions {
            assert_eq!(question.decision.item.result.yes, Some(yes));
        }
    }
}

#[tokio::test]
async fn only_current_minutes_can_be_signed_and_they_fix_the_results() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let key = sitting
        .add(spec("Open on Sundays", Vec::new()).into())
        .await;
    sitting.draw_up("First version").await;
    sitting.sign_as(7).await.unwrap();
    sitting
        .enter(&key, json!({ "method": "agreed" }))
        .await
        .unwrap();
    assert_eq!(
        sitting.sign_as(8).await.unwrap_err().code,
        "minutes-outdated"
    );
    assert_eq!(sitting.steps(0).await, []);
    let withdrawn = hall
        .act(1, async |cx, group| {
            room::withdraw(cx, group, sitting.id, &key).await
        })
        .await;
    assert_eq!(withdrawn.unwrap_err().code, "room-has-result");
    sitting.sign().await;
    assert_eq!(
        sitting.enter(&key, json!({})).await.unwrap_err().code,
        "meeting-not-editable"
    );
}

#[tokio::test]
async fn any_voter_can_write_minutes_that_the_officers_have_left_for_two_weeks() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    sitting.add_election(1, &[4]).await;
    hall.wait_days(1).await;
    assert_eq!(hall.notices(1, "room-minutes").await.len(), 1);
    assert_eq!(
        sitting
            .record(4, json!({ "notes": "Tea" }))
            .await
            .unwrap_err()
            .status,
        403
    );
    hall.wait_days(14).await;
    assert_eq!(hall.notices(4, "room-minutes").await.len(), 1);
    sitting.record(4, json!({ "notes": "Tea" })).await.unwrap();
}

#[tokio::test]
async fn the_closing_notes_are_found_whatever_their_heading_says() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let notes = "Tea was served.\n\n2. A false item\nPassed.";
    sitting.record(1, json!({ "notes": notes })).await.unwrap();
    let record = "Minutes\n\n1. Roof\nLost.";
    sitting
        .draw_up(&format!("{record}\n\nA heading in no catalog\n{notes}\n"))
        .await;
    let (_, stored) = hall
        .act(1, async |cx, group| {
            MeetingRecord::read(cx, group, sitting.id).await.unwrap()
        })
        .await;
    assert_eq!(stored.minutes.unwrap().notes_start(), Some(record.len()));
}

#[tokio::test]
async fn an_adjournment_moves_the_undecided_items_with_their_candidates() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let decided = sitting
        .add(spec("Open on Sundays", Vec::new()).into())
        .await;
    sitting
        .enter(&decided, json!({ "method": "agreed" }))
        .await
        .unwrap();
    let election = sitting.add_election(2, &[4, 30]).await;
    let next = json!({ "at": hall.now().await + 7 * DAY });
    let adjourn = async || {
        hall.act(3, async |cx, group| {
            meetings::adjourn(cx, group, sitting.id, input(next.clone())).await
        })
        .await
    };
    let second = Sitting {
        hall: &hall,
        id: adjourn().await.unwrap(),
    };
    assert_eq!(adjourn().await.unwrap_err().code, "meeting-is-adjourned");
    let questions = second.show().await.questions;
    assert_eq!(questions.len(), 1);
    assert_eq!(
        questions[0].decision.item.candidates,
        [hall.number(4).await, hall.number(30).await]
    );
    assert_eq!(
        hall.notices(12, &format!("meeting/{}/", second.id))
            .await
            .len(),
        1
    );
    assert_eq!(
        sitting
            .enter(&election, json!({ "method": "agreed" }))
            .await
            .unwrap_err()
            .code,
        "room-no-vote"
    );
}

#[tokio::test]
async fn a_meeting_on_the_site_counts_delegates_and_offers_a_motion_again_after_an_adjournment() {
    let hall = Hall::new().await;
    hall.change_rules(&[Edit::Delegation(Delegating::InVotes)])
        .await;
    let at = hall.now().await + 15 * DAY;
    let proposal = spec("Open on Sundays", Vec::new());
    let (id, motion) = hall
        .act(1, async |cx, group| {
            let id = meetings::call(cx, group, input(json!({ "title": "Assembly", "at": at })))
                .await
                .unwrap();
            let act = ExecuteMsg::Propose {
                proposal: proposal.clone(),
            };
            (
                id,
                meetings::hold_for_meeting(cx, group, id, act)
                    .await
                    .unwrap(),
            )
        })
        .await;
    hall.site.sign(&name(1), &hall.club, motion).await;
    for (member, delegate) in [(10, 1), (11, 7)] {
        let delegation: ExecuteMsg =
            input(json!({ "delegate": { "to": SeatId(delegate), "until": at + DAY } }));
        hall.site.sign(&name(member), &hall.club, delegation).await;
    }
    hall.wait_days(15).await;
    for (present, expected) in [(6, false), (7, true)] {
        Sitting { hall: &hall, id }.attend(1..=present).await;
        hall.act(1, async |cx, group| {
            let (meeting, record) = MeetingRecord::read(cx, group, id).await.unwrap();
            assert_eq!(
                meetings::has_quorum(group, &meeting, &record),
                Some(expected)
            );
        })
        .await;
    }
    let next = input(json!({ "at": at + 20 * DAY }));
    let next = hall
        .act(1, async |cx, group| {
            meetings::adjourn(cx, group, id, next).await.unwrap()
        })
        .await;
    hall.wait_days(1).await;
    let namesake =
        input(json!({ "title": proposal.title, "text": { "stored": "Only in summer" } }));
    for (new, wanted) in [(namesake, vec![proposal.clone()]), (proposal, Vec::new())] {
        let act = ExecuteMsg::Propose { proposal: new };
        let motion = hall
            .act(5, async |cx, group| {
                meetings::hold_for_meeting(cx, group, next, act).await
            })
            .await;
        hall.site.sign(&name(5), &hall.club, motion.unwrap()).await;
        let offered = hall
            .act(5, async |cx, group| {
                meetings::motions_to_repeat(
                    cx,
                    group,
                    &Meeting::read(cx, group, next).await.unwrap(),
                )
                .await
            })
            .await;
        assert_eq!(offered.unwrap(), wanted);
    }
}

#[tokio::test]
async fn a_board_meets_without_the_members_notice_period() {
    let hall = Hall::new().await;
    hall.change_rules(&[Edit::Calling(Some(input(json!({ "notice": 15 * DAY }))))])
        .await;
    let at = hall.now().await + DAY;
    let call = async |member, office: Option<&str>| {
        let new = input(json!({ "title": "Board", "at": at, "office": office }));
        hall.act(member, async |cx, group| {
            meetings::call(cx, group, new).await
        })
        .await
    };
    assert_eq!(
        call(15, None).await.unwrap_err().code,
        "meeting-notice-too-short"
    );
    assert_eq!(
        call(3, Some("board")).await.unwrap_err().code,
        "meeting-not-own-board"
    );
    let sitting = Sitting {
        hall: &hall,
        id: call(15, Some("board")).await.unwrap(),
    };
    assert_eq!(hall.notices(16, "meeting/").await.len(), 1);
    assert_eq!(hall.notices(12, "meeting/").await, []);
    hall.wait_days(1).await;
    sitting.attend(14..=16).await;
    let roll = sitting.show().await.roll;
    assert_eq!((roll.voters, roll.present, roll.quorum), (3, 2, 2));
}

#[tokio::test]
async fn a_running_meeting_is_a_task_until_the_member_is_present() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let kinds = async |member| {
        let notices = hall.notices(member, "todo/attend").await;
        notices
            .iter()
            .map(|one| (one.kind, one.mail.delivery))
            .collect::<Vec<_>>()
    };
    sitting.attend(4..=4).await;
    assert_eq!(kinds(4).await, [(Kind::Update, Delivery::Never)]);
    assert_eq!(kinds(5).await, [(Kind::Task, Delivery::Never)]);
    hall.site.wait(2 * 3_600).await;
    assert_eq!(kinds(5).await, []);
}

#[tokio::test]
async fn where_a_meeting_votes_can_change_until_it_has_a_motion() {
    let hall = Hall::new().await;
    let new = input(json!({ "title": "Assembly", "at": hall.now().await + DAY }));
    let id = hall
        .act(1, async |cx, group| meetings::call(cx, group, new).await)
        .await
        .unwrap();
    let change = async |in_room: bool| {
        hall.act(1, async |cx, group| {
            meetings::change(cx, group, id, input(json!({ "in_room": in_room }))).await
        })
        .await
    };
    let first = hall.notices(12, "meeting/").await.remove(0);
    change(true).await.unwrap();
    assert_ne!(hall.notices(12, "meeting/").await[0].key, first.key);
    let sitting = Sitting { hall: &hall, id };
    sitting
        .add(spec("Open on Sundays", Vec::new()).into())
        .await;
    assert_eq!(change(false).await.unwrap_err().code, "meeting-votes-fixed");
    change(true).await.unwrap();
}
