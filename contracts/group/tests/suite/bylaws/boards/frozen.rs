//! The ballots of a director whose key is being recovered.

use folkmoot_group::charter::{Covers, ElectorateKind};
use folkmoot_group::msg::{BallotResult, RecoveryPlan};

use super::*;

const FROZEN: &str = "being recovered";

fn freeze(coop: &Coop, seat: u32) {
    let code = coop.world.cosmos("Recovery code");
    let plan = RecoveryPlan {
        guardians: vec![],
        code: Some(code.wallet()),
    };
    coop.member(seat)
        .sends(&coop.group, &ExecuteMsg::SetRecoveryPlan { plan })
        .ok();
    coop.world.advance(Seconds::days(8));
    let recover = ExecuteMsg::RecoverWithCode {
        seat: SeatId(seat),
        wallet: coop.world.cosmos("New phone").wallet(),
    };
    code.sends(&coop.group, &recover).ok();
}

#[test]
fn a_frozen_key_can_only_oppose_the_boards_decision() {
    let coop = Coop::with_board();
    freeze(&coop, 9);
    coop.tries_under(9, BOARD, vec![coop.bill(500)]).ok();
    let payment = coop.group.newest();
    let thief = coop.member(9);
    for choice in [Choice::Yes, Choice::Abstain] {
        thief.tries_to_vote(&payment, choice).refused(FROZEN);
        let signed = thief
            .draft(&payment, choice)
            .signed_by_keys(&coop.world, &[&key(9)]);
        let results = coop.world.carries(&payment, vec![signed]);
        assert!(
            matches!(&results[0], BallotResult::Refused { reason } if reason.contains(FROZEN)),
            "{results:?}"
        );
    }
    payment.is_voted([coop.member(8)], [thief]);
    coop.world.advance_to(payment.deadline());
    assert_eq!(payment.status(), Status::Rejected);
}

#[test]
fn a_frozen_director_keeps_her_vote_as_a_member() {
    let coop = Coop::with_board();
    freeze(&coop, 9);
    let payment = coop.proposes(vec![coop.bill(1)]);
    payment.is_voted(&coop.people[4..], &coop.people[..4]);
    takes_effect(&payment);
}

#[test]
fn a_frozen_key_approves_nothing_under_a_procedure_that_a_role_decides() {
    let payments = Covers::Kinds(vec![ActionKind::Spend]);
    let rules = charter()
        .procedure("payments", payments, Rule::majority(), WEEK)
        .with(|rules| rules.procedures[0].electorate = ElectorateKind::Role(BOARD.into()));
    let coop = Coop::with_charter(rules, 9, |_| {});
    coop.decides(appoint(9, BOARD));
    freeze(&coop, 9);
    let officer = coop.member(9);
    officer
        .tries_to_vote(&coop.proposes(vec![coop.bill(1)]), Choice::Yes)
        .refused(FROZEN);
}
