//! A meeting is judged by the list and the rules of its own day, and editors who work at once lose nothing.

use folkmoot_api::action::Action;
use folkmoot_api::charter::Stage;
use folkmoot_api::msg::{ExecuteMsg, Standing};
use folkmoot_rules::{Choice, Rule, SeatId};
use folkmoot_services::meetings::room::{self, Outcome};
use folkmoot_services::meetings::{self, MeetingRecord};
use folkmoot_services::rules::{self, Edit, Rulebook};
use harness::site::input;
use serde_json::{Value, json};

use super::hall::{DAY, Hall, Sitting, WINNERS, board_of, name, spec};

impl Sitting<'_> {
    async fn figures(&self) -> Value {
        let shown = self.show().await;
        json!([shown.roll, shown.warnings])
    }
}

#[tokio::test]
async fn later_admissions_departures_and_rule_changes_alter_no_figure() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    sitting.attend(1..=16).await;
    let key = sitting.add(spec("Sundays", Vec::new()).into()).await;
    let counts = json!({ "yes": 9, "no": 7 });
    sitting.enter(&key, counts).await.unwrap();
    let on_the_day = sitting.figures().await;
    assert!(sitting.show().await.roll.has_quorum());
    hall.wait_days(2).await;

    for newcomer in ["Uma", "Vic"] {
        hall.pass(hall.admission(newcomer).await).await;
    }
    assert_eq!(sitting.figures().await, on_the_day);

    let leave = ExecuteMsg::Leave {};
    hall.site.sign(&name(14), &hall.club, leave).await;
    let revision = hall
        .act(1, async |_, group| {
            group.state.seats.get(SeatId(13)).unwrap().revision
        })
        .await;
    let suspension: Action = input(json!({
        "change_seat": { "seat": SeatId(13), "standing": Standing::Observer, "revision": revision }
    }));
    hall.pass(spec("Suspension", vec![suspension])).await;
    assert_eq!(sitting.figures().await, on_the_day);

    hall.change_rules(&[Edit::QuorumCap(Some(10))]).await;
    assert_eq!(sitting.figures().await, on_the_day);

    let stricter = hall
        .act(2, async |cx, group| {
            let mut next = Rulebook::of(group);
            for procedure in &mut next.charter.procedures {
                if let Some(Stage::Decide(round)) = procedure.stages.first_mut() {
                    round.rule = Rule::unanimity();
                }
            }
            next.special.quorum_cap = None;
            rules::actions(cx, group, &next).unwrap()
        })
        .await;
    hall.pass(spec("Unanimity", stricter)).await;
    assert_eq!(sitting.figures().await, on_the_day);
    let decision = sitting.show().await.questions.remove(0).decision;
    assert_eq!(decision.outcome, Outcome::Passed);
    assert_eq!(hall.meet().await.show().await.roll.voters, 32);
}

#[tokio::test]
async fn a_meeting_that_is_entered_from_paper_has_the_list_of_its_day() {
    let hall = Hall::new().await;
    let at = hall.now().await;
    hall.wait_days(1).await;
    hall.pass(hall.admission("Uma").await).await;
    let new = json!({ "title": "Assembly", "at": at, "in_room": true, "already_held": true });
    let id = hall
        .act(1, async |cx, group| {
            meetings::call(cx, group, input(new)).await
        })
        .await
        .unwrap();
    let yesterday = Sitting { hall: &hall, id };
    let today = hall.meet().await;
    // The list doesn't change any more, so the second round reads both days' totals from one cache.
    for _ in 0..2 {
        assert_eq!(yesterday.show().await.roll.voters, 32);
        assert_eq!(today.show().await.roll.voters, 33);
    }
}

#[tokio::test]
async fn a_boards_meeting_keeps_its_directors_after_a_handover() {
    let hall = Hall::overdue().await;
    let new = json!({ "title": "Board", "at": hall.now().await + 60, "office": "board" });
    let id = hall
        .act(15, async |cx, group| {
            meetings::call(cx, group, input(new)).await
        })
        .await
        .unwrap();
    hall.site.wait(120).await;
    let sitting = Sitting { hall: &hall, id };
    sitting.attend(15..=16).await;
    let on_the_day = sitting.figures().await;
    let confirmation = hall.elect(&WINNERS).await.confirm(0, 0).await;
    hall.vote(confirmation, 1..=3, Choice::Yes).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, WINNERS);
    assert_eq!(sitting.figures().await, on_the_day);
    assert_eq!(sitting.show().await.roll.present, 2);
}

#[tokio::test]
async fn two_directors_who_can_pay_a_bill_do_not_outvote_the_others_in_the_room() {
    let hall = Hall::new().await;
    let limit = json!({ "denom": hall.denom().await, "amount": "10000" });
    let total = json!({ "amount": limit, "period": 365 * DAY });
    let rule = json!({ "name": "powers", "office": "board", "each": limit, "total": total, "period": 7 * DAY });
    hall.change_rules(&[board_of(5), Edit::AnyTwo(input(rule))])
        .await;
    let new = json!({ "title": "Board", "at": hall.now().await + 60, "office": "board" });
    let id = hall
        .act(15, async |cx, group| {
            meetings::call(cx, group, input(new)).await
        })
        .await
        .unwrap();
    hall.site.wait(120).await;
    let sitting = Sitting { hall: &hall, id };
    let question = hall.payment("Paint", 80).await.into();
    hall.act(1, async |cx, group| {
        room::add_question(cx, group, id, question).await
    })
    .await
    .unwrap();
    let key = sitting.show().await.questions.remove(0).decision.item.key;
    sitting
        .enter(&key, json!({ "yes": 2, "no": 3 }))
        .await
        .unwrap();
    let decision = sitting.show().await.questions.remove(0).decision;
    assert_eq!(decision.outcome, Outcome::Lost);
}

#[tokio::test]
async fn an_election_with_more_votes_than_the_room_could_give_gets_a_warning() {
    let hall = Hall::new().await;
    hall.resign(16).await;
    hall.resign(17).await;
    for (places, counts, warning) in [
        (1, [15, 1, 0], ""),
        (1, [9, 5, 3], "There are more votes"),
        (2, [16, 15, 1], ""),
        (2, [16, 15, 2], "can give only"),
    ] {
        let sitting = hall.meet().await;
        sitting.attend(1..=16).await;
        let key = sitting.add_election(places, &WINNERS).await;
        let mut votes = Vec::new();
        for (member, count) in WINNERS.into_iter().zip(counts) {
            votes.push(json!({ "member": hall.number(member).await, "votes": count }));
        }
        sitting
            .enter(&key, json!({ "votes": votes }))
            .await
            .unwrap();
        let warnings = sitting.show().await.warnings.concat();
        assert_eq!(warnings.is_empty(), warning.is_empty(), "{warnings}");
        assert!(warnings.contains(warning), "{warnings}");
    }
}

#[tokio::test]
async fn two_officers_who_add_items_at_once_lose_none() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let add = async |officer: u32, number: u32| {
        let title = format!("Item {officer}.{number}");
        hall.act(officer, async |cx, group| {
            meetings::add_topic(cx, group, sitting.id, &title).await
        })
        .await
    };
    for number in 0..5 {
        tokio::try_join!(add(1, number), add(3, number)).unwrap();
    }
    let count = hall
        .act(1, async |cx, group| {
            let (meeting, record) = MeetingRecord::read(cx, group, sitting.id).await.unwrap();
            record.agenda(group, &meeting).len()
        })
        .await;
    assert_eq!(count, 10);
}

#[tokio::test]
async fn two_officers_who_adjourn_at_once_call_one_sitting() {
    let hall = Hall::new().await;
    let sitting = hall.meet().await;
    let now = hall.now().await;
    let adjourn = async |officer: u32| {
        let next = input(json!({ "at": now + u64::from(officer) * DAY }));
        hall.act(officer, async |cx, group| {
            meetings::adjourn(cx, group, sitting.id, next).await
        })
        .await
    };
    let (first, second) = tokio::join!(adjourn(1), adjourn(3));
    let refusal = first.err().xor(second.err()).unwrap();
    assert_eq!(refusal.code, "meeting-is-adjourned");
    let all = hall.act(1, meetings::list).await.unwrap();
    assert_eq!(all.len(), 2);
}
