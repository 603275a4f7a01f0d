//! One proposal confirms all of a meeting's elections, and afterwards the winners hold the places that were up.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::special_rules::Topic;
use folkmoot_rules::{Choice, SeatId, Status};
use folkmoot_services::deciding::prediction::predict;
use folkmoot_services::meetings::room::{self, Step};
use folkmoot_services::rules::Edit;
use harness::site::DefaultSite;
use serde_json::json;

use super::hall::{
    DAY, Hall, OLD_BOARD, Sitting, WINNERS, appoint, board_of, board_powers, name, spec,
};

/// A role, the places to fill, and the winners.
type Election<'a> = (&'a str, usize, &'a [u32]);

const OFFICERS: [Election<'static>; 4] = [
    ("chair", 1, &[2]),
    ("secretary", 1, &[1]),
    ("treasurer", 1, &[9]),
    ("board", 3, &[4, 5, 15]),
];

impl Hall {
    async fn elect_all(&self, elections: &[Election<'_>]) -> Sitting<'_> {
        let sitting = self.meet().await;
        for (role, places, winners) in elections {
            let key = sitting.add_election_to(role, *places, winners).await;
            let agreed = json!({ "method": "agreed" });
            sitting.enter(&key, agreed).await.unwrap();
        }
        sitting.sign().await;
        sitting
    }

    /// Returns the distinct ends of the terms in all roles, in order.
    async fn term_ends(&self) -> Vec<u64> {
        let mut ends: Vec<_> = self
            .act(1, async |_, group| {
                let roles = group.state.about.roles.iter();
                let holders = roles.flat_map(|role| &role.holders);
                holders.filter_map(|holder| holder.until).collect()
            })
            .await;
        ends.sort_unstable();
        ends.dedup();
        ends
    }

    /// Waits until so many days after the last term has ended. A negative number is before that.
    async fn wait_for_term_end(&self, days: i64) {
        let end = self.term_ends().await.pop().unwrap();
        let at = end.checked_add_signed(days * DAY.cast_signed()).unwrap();
        self.site.wait(at - self.now().await).await;
    }

    async fn co_opt(&self, member: u32, directors: [u32; 2]) {
        let id = self.ask_board(appoint("board", &[member])).await;
        for director in directors {
            self.vote(id, director..=director, Choice::Yes).await;
        }
        assert_eq!(self.status(id).await, Status::Executed);
    }

    async fn sign_in_late(&self, member: u32) {
        let invitation = self.invitation(member).await;
        self.pass(spec("Invitation", vec![invitation])).await;
        self.site
            .join_late(&name(2), &self.club, &name(member))
            .await;
    }

    async fn assert_in_office(&self, elections: &[Election<'_>]) {
        for (role, _, winners) in elections {
            assert_eq!(self.holders(role).await, *winners, "{role}");
        }
    }
}

impl Sitting<'_> {
    /// Has three members confirm the first item, and waits for the week in which voters can object.
    async fn take_effect(&self) {
        let id = self.confirm(0, 3).await;
        self.hall.wait_days(7).await;
        assert_eq!(self.hall.status(id).await, Status::Executed);
    }

    async fn is_finished(&self) -> bool {
        let results = self.show().await.questions;
        let mut steps = results.iter().flat_map(|result| &result.steps);
        !steps.any(Step::is_pending)
    }
}

#[tokio::test]
async fn one_proposal_seats_the_winners_of_four_roles_early_or_late() {
    for days in [-70, -42, 0, 42, 195] {
        let hall = Hall::with_handover().await;
        hall.wait_for_term_end(days).await;
        let sitting = hall.elect_all(&OFFICERS).await;
        let ready = [Step::Ready(sitting.prepared(0).await)];
        for item in 1..4 {
            assert_eq!(sitting.steps(item).await, ready);
        }
        assert_eq!(hall.notices(3, "room-confirm").await.len(), 1);
        sitting.take_effect().await;
        hall.assert_in_office(&OFFICERS).await;
        assert_eq!(hall.term_ends().await.len(), 1, "{days}");
        assert!(sitting.is_finished().await);
    }
}

#[tokio::test]
async fn five_meetings_at_uneven_intervals_each_take_a_week() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(0).await;
    let boards = [[4, 5, 6], [4, 7, 8], [9, 10, 11], [4, 5, 9], [4, 5, 9]];
    for (board, days) in boards.iter().zip([320, 400, 350, 365, 330]) {
        let elections = [("board", 3, &board[..]), ("chair", 1, &board[..1])];
        hall.elect_all(&elections).await.take_effect().await;
        hall.assert_in_office(&elections).await;
        assert_eq!(hall.notices(3, "todo/room").await, []);
        hall.wait_days(days - 7).await;
    }
}

#[tokio::test]
async fn a_holder_without_a_successor_leaves_too_and_the_new_board_can_co_opt_her() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(-42).await;
    let sitting = hall.elect_all(&[("board", 3, &[4, 5])]).await;
    sitting.take_effect().await;
    assert_eq!(hall.holders("board").await, [4, 5]);
    hall.co_opt(17, [4, 5]).await;
    assert!(sitting.is_finished().await);
    assert_eq!(hall.notices(17, "step-down").await, []);
}

/// Director 15 is overdue, 16 has a new term, and the board has co-opted 14.
async fn with_staggered_board() -> Hall {
    let hall = Hall::with_handover().await;
    hall.wait_days(200).await;
    hall.pass(appoint("board", &[16])).await;
    hall.resign(17).await;
    hall.co_opt(14, [15, 16]).await;
    hall.wait_days(160).await;
    hall
}

#[tokio::test]
async fn the_loser_leaves_and_a_co_opted_director_whose_place_is_not_up_stays() {
    let hall = with_staggered_board().await;
    let sitting = hall.meet().await;
    let key = sitting.add_election(1, &[4, 15]).await;
    let winner = json!({ "elected": [hall.number(4).await] });
    sitting.enter(&key, winner).await.unwrap();
    sitting.sign().await;
    let decision = sitting.show().await.questions.remove(0).decision;
    assert_eq!(decision.outgoing.unwrap(), [SeatId(15)]);

    // Without the release, the contract would remove the co-opted director.
    let bare = hall.propose(appoint("board", &[4])).await;
    assert!(!sitting.steps(0).await.contains(&Step::Confirming(bare)));
    sitting.take_effect().await;
    assert_eq!(hall.holders("board").await, [4, 14, 16]);
}

#[tokio::test]
async fn an_editor_chooses_whose_places_are_up_and_the_check_code_covers_them() {
    let hall = with_staggered_board().await;
    let sitting = hall.meet().await;
    sitting.attend(1..=16).await;
    let key = sitting.add_election(1, &[4]).await;
    let agreed = json!({ "method": "agreed" });
    sitting.enter(&key, agreed).await.unwrap();
    let choose = async |seats: &[u32]| {
        let change = json!({ "items": [{ "key": key, "outgoing": seats }] });
        sitting.record(1, change).await?;
        let mut shown = sitting.show().await;
        let code = shown.questions.remove(0).decision.fingerprint();
        Ok::<_, folkmoot_services::Error>((code, shown.warnings.concat()))
    };
    assert_eq!(choose(&[9]).await.unwrap_err().status, 400);
    let (_, warning) = choose(&[]).await.unwrap();
    assert!(warning.contains("more places to fill"), "{warning}");
    let (both, warning) = choose(&[14, 15]).await.unwrap();
    assert!(warning.contains("become vacant"), "{warning}");
    sitting.draw_up("First version").await;
    let (one, warning) = choose(&[14]).await.unwrap();
    assert_eq!(warning, "");
    assert_ne!(one, both);
    let outdated = sitting.sign_as(7).await.unwrap_err();
    assert_eq!(outdated.code, "minutes-outdated");
    sitting.sign().await;
    sitting.take_effect().await;
    assert_eq!(hall.holders("board").await, [4, 15, 16]);
}

#[tokio::test]
async fn an_election_for_a_vacancy_leaves_the_other_directors_in_office() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(-30).await;
    hall.resign(17).await;
    hall.elect(&[4]).await.take_effect().await;
    assert_eq!(hall.holders("board").await, [4, 15, 16]);
}

#[tokio::test]
async fn a_holder_in_mid_term_is_asked_to_step_down_and_her_successor_follows() {
    let hall = with_staggered_board().await;
    let sitting = hall.elect(&WINNERS).await;
    let task = hall.notices(16, "step-down").await.remove(0);
    assert!(task.path.contains("resign?role=board"), "{task:?}");
    assert_eq!(hall.notices(15, "step-down").await, []);
    sitting.take_effect().await;
    assert_eq!(hall.holders("board").await, [4, 5, 16]);
    let last = sitting.steps(0).await.pop().unwrap();
    assert!(
        matches!(&last, Step::Occupied { winners, recall: Some(_), .. } if *winners == [SeatId(6)]),
        "{last:?}"
    );
    hall.resign(16).await;
    assert_eq!(hall.notices(16, "step-down").await, []);
    sitting.take_effect().await;
    assert_eq!(hall.holders("board").await, WINNERS);
}

#[tokio::test]
async fn a_role_is_held_back_only_while_it_would_be_half_empty() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(0).await;
    let elections = [
        ("treasurer", 1, &[9][..]),
        ("board", 3, &[4, 30, 31]),
        ("chair", 1, &[30]),
    ];
    let sitting = hall.elect_all(&elections).await;
    assert!(sitting.show().await.questions[1].is_held_back);
    sitting.take_effect().await;
    assert_eq!(hall.holders("board").await, OLD_BOARD);
    assert_eq!(hall.notices(3, "step-down").await, []);

    hall.sign_in_late(30).await;
    sitting.confirm(1, 3).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, [4, 18]);
    assert_eq!(hall.holders("chair").await, [18]);

    // A director whom the board co-opts in the meantime gives way to the last winner.
    hall.co_opt(14, [4, 30]).await;
    hall.sign_in_late(31).await;
    sitting.confirm(1, 3).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, [4, 18, 19]);
    assert!(sitting.is_finished().await);
}

#[tokio::test]
async fn a_repeated_confirmation_is_refused_and_a_winner_who_leaves_costs_only_her_place() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(0).await;
    let sitting = hall.elect_all(&OFFICERS).await;
    let proposal = sitting.prepared(0).await;
    sitting.confirm(0, 3).await;
    hall.assert_refused_as_confirmed(&proposal).await;
    hall.assert_refused_as_confirmed(&appoint("chair", &[2]))
        .await;
    let leave = ExecuteMsg::Leave {};
    hall.site.sign(&name(5), &hall.club, leave).await;
    hall.wait_days(7).await;
    assert_eq!(hall.holders("board").await, [4, 15]);
    assert_eq!(hall.holders("treasurer").await, [9]);
    assert!(sitting.is_finished().await);
}

#[tokio::test]
async fn elections_stay_together_after_a_low_turnout_and_part_after_an_objection() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(0).await;
    let sitting = hall.elect_all(&OFFICERS).await;
    let together = sitting.prepared(0).await;
    sitting.confirm(0, 2).await;
    hall.wait_days(8).await;
    assert_eq!(sitting.prepared(3).await, together);
    let id = sitting.confirm(0, 3).await;
    hall.vote_after_objection(id, 3, 0).await;
    assert_eq!(sitting.prepared(0).await.actions.len(), 2);
    sitting.take_effect().await;
    assert_eq!(hall.holders("chair").await, [2]);
    assert_eq!(hall.holders("board").await, OLD_BOARD);
}

#[tokio::test]
async fn without_handover_all_elections_are_offered_from_the_last_week() {
    let hall = Hall::with_option().await;
    hall.wait_for_term_end(1).await;
    hall.elect_all(&OFFICERS).await.take_effect().await;
    hall.wait_for_term_end(-42).await;
    let next = [("secretary", 1, &[1][..]), ("board", 3, &[6, 7, 15])];
    let sitting = hall.elect_all(&next).await;
    let last_week = hall.term_ends().await[0] - 7 * DAY;
    for item in 0..2 {
        let steps = sitting.steps(item).await;
        assert!(
            matches!(steps[..], [Step::Occupied { until, .. }] if until == Some(last_week)),
            "{steps:?}"
        );
    }
    assert_eq!(hall.notices(4, "step-down").await, []);
    hall.wait_for_term_end(-7).await;
    assert_eq!(sitting.prepared(0).await, sitting.prepared(1).await);
    sitting.take_effect().await;
    hall.assert_in_office(&next).await;
}

#[tokio::test]
async fn a_group_on_the_last_contract_fills_its_free_places_and_is_offered_the_upgrade() {
    let hall = Hall::found(DefaultSite::with_group_version("0.4.3").await).await;
    hall.change_rules(&[Edit::ElectInRoom(true)]).await;
    hall.wait_for_term_end(1).await;
    hall.resign(17).await;
    let sitting = hall.elect(&[4, 5, 15]).await;
    assert!(sitting.show().await.questions[0].needs_upgrade);
    assert_eq!(
        sitting.prepared(0).await.actions,
        appoint("board", &[15, 4]).actions
    );
    sitting.take_effect().await;
    assert_eq!(hall.holders("board").await, [4, 15, 16]);
    assert_eq!(hall.notices(16, "step-down").await.len(), 1);
}

#[tokio::test]
async fn more_than_twenty_actions_are_split_by_role() {
    let hall = Hall::with_handover().await;
    hall.change_rules(&[board_of(9)]).await;
    hall.pass(appoint("board", &[9, 10, 11, 12, 13, 14])).await;
    hall.wait_for_term_end(0).await;
    let elections = [
        ("board", 9, &[1, 2, 3, 4, 5, 6, 7, 8][..]),
        ("chair", 1, &[2]),
        ("secretary", 1, &[4]),
        ("treasurer", 1, &[5]),
    ];
    let sitting = hall.elect_all(&elections).await;
    assert_eq!(sitting.prepared(0).await.actions.len(), 19);
    assert_eq!(sitting.prepared(3).await.actions.len(), 4);
    sitting.confirm(3, 3).await;
    sitting.take_effect().await;
    hall.assert_in_office(&elections).await;
}

#[tokio::test]
async fn the_prediction_takes_only_a_handover_for_an_election() {
    let hall = with_staggered_board().await;
    let release = |seat| Action::Release {
        seat: SeatId(seat),
        role: Some("board".to_owned()),
    };
    let successor = appoint("board", &[4]).actions.remove(0);
    let chair = appoint("chair", &[4]).actions.remove(0);
    let payment = hall.payment("Paint", 80).await.actions.remove(0);
    for actions in [
        vec![release(15), successor.clone()],
        vec![release(14), successor.clone()],
        vec![release(16), successor.clone()],
        vec![release(15)],
        vec![release(15), chair],
        vec![successor.clone(), release(15)],
        vec![release(15), successor, payment],
    ] {
        let predicted = hall
            .act(2, async |cx, group| {
                predict(group, &actions, None, cx.now())
            })
            .await;
        let proposal = spec("Changes", actions.clone());
        let act = ExecuteMsg::Propose { proposal };
        if hall
            .site
            .try_to_sign(&name(2), &hall.club, act)
            .await
            .is_err()
        {
            assert_eq!(
                actions.len(),
                3,
                "only the payment may need another procedure"
            );
            continue;
        }
        let id = hall.latest().await;
        let rule = hall
            .act(2, async |_, group| group.proposal(id).unwrap().view.rule)
            .await;
        assert_eq!(predicted.unwrap().applied.round.rule, rule, "{actions:?}");
    }
}

#[tokio::test]
async fn the_members_confirm_a_chair_whom_the_board_could_choose() {
    let hall = Hall::with_handover().await;
    let officers = Topic::Officers(vec!["chair".to_owned()]);
    hall.change_rules(&[board_powers(vec![officers])]).await;
    hall.wait_for_term_end(-20).await;

    // The role is full, so the board isn't asked.
    hall.pass(appoint("chair", &[3])).await;
    let act = folkmoot_api::msg::ProposeUnder::new(appoint("chair", &[4]), "powers");
    let refusal = hall.site.try_to_sign(&name(2), &hall.club, act).await;
    assert!(refusal.unwrap_err().detail.contains("no free place"));

    hall.wait_for_term_end(0).await;
    let sitting = hall.elect_all(&[("chair", 1, &[4])]).await;
    let proposal = sitting.prepared(0).await;
    let is_for_members = hall
        .act(2, async |cx, group| {
            room::confirms_elections(cx, group, &proposal.actions).await
        })
        .await;
    assert!(is_for_members.unwrap());
    sitting.take_effect().await;
    assert_eq!(hall.holders("chair").await, [4]);
}

#[tokio::test]
async fn a_chair_whom_the_board_chose_in_mid_year_is_asked_to_step_down() {
    let hall = Hall::with_handover().await;
    let officers = Topic::Officers(vec!["chair".to_owned()]);
    hall.change_rules(&[board_powers(vec![officers])]).await;
    hall.wait_for_term_end(-180).await;
    let mut replacement = appoint("chair", &[9]);
    let release = Action::Release {
        seat: SeatId(3),
        role: Some("chair".to_owned()),
    };
    replacement.actions.insert(0, release);
    let id = hall.ask_board(replacement).await;
    hall.vote(id, 15..=17, Choice::Yes).await;
    assert_eq!(hall.holders("chair").await, [9]);

    hall.wait_days(170).await;
    let sitting = hall.elect_all(&[("chair", 1, &[4])]).await;
    let steps = sitting.steps(0).await;
    assert!(matches!(steps[..], [Step::Occupied { .. }]), "{steps:?}");
    assert_eq!(hall.notices(9, "step-down").await.len(), 1);
}

#[tokio::test]
async fn a_rival_handover_is_not_the_meetings_and_cannot_remove_its_winner() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(-20).await;
    let sitting = hall.elect_all(&[("chair", 1, &[3])]).await;
    let confirmation = sitting.confirm(0, 3).await;
    let mut rival = appoint("chair", &[9]);
    let release = Action::Release {
        seat: SeatId(3),
        role: Some("chair".to_owned()),
    };
    rival.actions.insert(0, release);
    let rival = hall.propose(rival).await;
    hall.vote(rival, 9..=11, Choice::Yes).await;
    assert_eq!(sitting.steps(0).await, [Step::Confirming(confirmation)]);

    hall.wait_days(7).await;
    assert_eq!(hall.status(confirmation).await, Status::Executed);
    assert_eq!(hall.status(rival).await, Status::ExecutionFailed);
    assert_eq!(hall.holders("chair").await, [3]);
}

#[tokio::test]
async fn a_proposer_is_asked_to_repeat_a_decision_that_the_handover_cancelled() {
    let hall = Hall::with_handover().await;
    hall.wait_for_term_end(0).await;
    let paint = hall.payment("Paint", 80).await;
    hall.ask_board(paint.clone()).await;
    hall.elect(&WINNERS).await.take_effect().await;
    assert_eq!(hall.notices(2, "propose-again").await.len(), 1);
    assert_eq!(hall.notices(4, "propose-again").await, []);
    // The task outlasts the vote.
    hall.wait_days(25).await;
    assert_eq!(hall.notices(2, "propose-again").await.len(), 1);
    hall.ask_board(paint).await;
    assert_eq!(hall.notices(2, "propose-again").await, []);
}
