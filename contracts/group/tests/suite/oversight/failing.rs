//! One failed call doesn't make a house silent, and a failure that the caller could cause never counts.

use folkmoot_group::action::Ground;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::Status;

use super::*;
use crate::world::Attempt;

impl Partners {
    /// Refers a proposal from a contract, which could have exhausted the call depth first.
    fn refers_by_contract(&self, contract: &Addr, proposal: &Proposal) -> Attempt {
        let refer = ExecuteMsg::Refer {
            proposal: proposal.id,
        };
        self.world.puppet_calls(contract, &self.tlc.address, &refer)
    }

    fn execution_window(&self) -> Seconds {
        self.tlc.charter().charter.execution_window
    }
}

#[test]
fn a_failed_review_request_can_be_sent_again() {
    let partners = Partners::new();
    let Partners { shg, world, .. } = &partners;
    let budget = partners.budget(20_000);
    shg.out_of_reach(|| budget.refer().ok());
    assert_eq!(budget.review().unanswered, None);
    assert_eq!(shg.notice(&budget), None);
    budget.refer().ok();
    assert_eq!(shg.notice_of(&budget).taken.at, world.now());
    let stop = partners.holders[0].vetoes(shg, &budget, Ground::BreachOfAgreement);
    partners.agree(&stop, 3);
    stop.executes();
    assert_eq!(budget.status(), Status::Vetoed);
}

#[test]
fn a_decision_lapses_if_its_review_request_never_arrived() {
    let partners = Partners::new();
    let Partners { shg, world, .. } = &partners;
    let budget = partners.budget(20_000);
    shg.out_of_reach(|| budget.refer().ok());
    world.advance(partners.execution_window());
    assert_eq!(budget.status(), Status::Lapsed);
}

/// This holds across blocks, and for ratifications too.
#[test]
fn a_contract_cannot_make_an_overseer_appear_unresponsive() {
    let partners = Partners::new();
    let Partners { shg, world, .. } = &partners;
    let contract = world.puppet("a deep one");
    let budget = partners.budget(20_000);
    let state = partners.cell_state("Our cell");
    for proposal in [&budget, &state] {
        let before = proposal.view();
        for _ in 0..3 {
            shg.out_of_reach(|| {
                let refused = partners.refers_by_contract(&contract, proposal).outcome();
                let error = refused.err().unwrap_or_default();
                assert!(error.contains("refer it from an account"), "{error}");
            });
        }
        assert_eq!(proposal.view(), before);
        // A contract's failure doesn't add to an account's failure either.
        shg.out_of_reach(|| {
            proposal.refer().ok();
            assert!(
                partners
                    .refers_by_contract(&contract, proposal)
                    .outcome()
                    .is_err()
            );
        });
        assert_eq!(proposal.view(), before);
    }
    // If the house answers, a contract can refer like anybody else.
    partners.refers_by_contract(&contract, &budget).ok();
    assert!(shg.notice(&budget).is_some());
}

/// Proposals that never reached the house don't make it count as asleep.
#[test]
fn undelivered_requests_are_not_missed_ratifications() {
    let partners = Partners::new();
    let Partners { shg, world, .. } = &partners;
    for _ in 0..3 {
        let state = partners.cell_state("Our cell");
        shg.out_of_reach(|| state.refer().ok());
        world.advance(Seconds::days(8));
        assert_eq!(state.status(), Status::Lapsed);
    }
    let state = partners.cell_state("Our cell");
    state.refer().ok();
    assert!(shg.notice_of(&state).mirror.is_some());
}

/// A recorded silence doesn't prevent another notice, and the window runs from that notice.
#[test]
fn a_review_request_can_be_sent_again_after_it_went_unanswered() {
    let partners = Partners::new();
    let Partners { shg, world, .. } = &partners;
    let budget = partners.budget(20_000);
    shg.out_of_reach(|| {
        budget.refer().ok();
        budget.refer().ok();
    });
    assert!(budget.review().unanswered.is_some());
    world.advance(Seconds::days(20));
    budget.refer().ok();
    let until = world.now() + FORTNIGHT.0;
    assert_eq!(budget.status(), Status::Referred { until });
}
