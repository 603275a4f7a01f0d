//! Accepting a stake and cancelling a payment meet a payment's threshold and review.

use folkmoot_rules::Status;

use super::*;
use crate::world::houses::Funders;

fn with_payments(rule: Rule) -> CharterBuilder {
    rules().procedure(
        "payments",
        Covers::Kinds(vec![ActionKind::Spend]),
        rule,
        NOTICE,
    )
}

fn oversee(team: &Team, rules: CharterBuilder) -> Funders {
    let (funders, agreement) = Funders::offer(&team.group, rules);
    team.decides(agreement);
    funders
}

fn after_three_to_two(team: &Team, action: Action) -> Status {
    let proposal = team.people[0].proposes(&team.group, "Narrow", vec![action]);
    proposal.is_voted(&team.people[..3], &team.people[3..5]);
    team.world.advance_to(proposal.deadline());
    proposal.status()
}

#[test]
fn funders_can_veto_a_stake_and_a_cancellation_whoever_decides_payments() {
    let treasurer = ElectorateKind::Role(TREASURER_ROLE.into());
    for electorate in [ElectorateKind::CoreSeats, treasurer] {
        let team = Team::new(&rules()).with_income(10_000);
        team.decides(vec![team.payment(500, None)]);
        let funders = oversee(
            &team,
            with_payments(Rule::majority()).electorate("payments", electorate),
        );
        team.records(1, 1, 70_000, 0).ok();

        for action in [team.accepting(1), cancel("timber", 500, None)] {
            funders.veto(
                &team
                    .group
                    .passes(&team.voters(), "Round the veto", vec![action]),
            );
        }
        assert_eq!(parts(&team.group), [9_500, 9_500, 0, 0, 0]);
    }
}

#[test]
fn under_oversight_an_uncontested_stake_waits_for_a_reviewed_decision() {
    let team = Team::new(&rules());
    team.records(1, 2, 70_000, 0).ok();
    oversee(&team, with_payments(Rule::majority()));
    team.world.advance(NOTICE);
    team.counts(2).refused("only by a decision");
    assert_eq!(relay(&team.group), []);

    let decision = team
        .group
        .passes(&team.voters(), "Accept", vec![team.accepting(2)]);
    decision.refer().ok();
    team.world.advance(Seconds::days(8));
    decision.executes();
    team.takes(2, 70_000).ok();
}

#[test]
fn a_stake_or_a_cancellation_needs_the_majority_for_a_payment_of_its_amount() {
    let large = Covers::SpendsAbove(vec![usd(1_000)]);
    let rules = rules().procedure("budget", large, Rule::two_thirds(), NOTICE);
    let team = Team::new(&rules).with_income(10_000);
    team.decides(vec![team.payment(5_000, None)]);
    for (owner, cents, expected) in [(1, 1_000, Status::Passed), (2, 1_001, Status::Rejected)] {
        team.records(owner, owner, cents, 0).ok();
        assert_eq!(after_three_to_two(&team, team.accepting(owner)), expected);
        assert_eq!(
            after_three_to_two(&team, cancel("timber", cents, None)),
            expected
        );
    }
}

#[test]
fn a_cancelled_payment_returns_only_to_the_fund_that_paid() {
    let team = Team::new(&rules()).with_income(10_000);
    team.records(FAY, FAY, 7_000, 7_000).ok();
    team.decides(vec![team.accepting(FAY), team.round()]);
    team.decides(vec![team.payment(7_000, Some(1)), team.payment(30, None)]);

    team.group.can_not_do(
        &team.voters(),
        vec![cancel("timber", 7_000, None)],
        "payment",
    );
    team.decides(vec![
        cancel("stamps", 30, None),
        cancel("timber", 7_000, Some(1)),
    ]);
    assert_eq!(parts(&team.group), [17_000, 10_000, 0, 7_000, 0]);
}

#[test]
fn an_old_confirmation_does_not_confirm_a_later_stake() {
    let team = Team::new(&rules());
    team.records(1, 1, 100, 0).ok();
    let confirm = ExecuteMsg::ConfirmStake(team.stake_of(1));
    team.sends(1, &ExecuteMsg::DiscardStake { seat: SeatId(1) })
        .ok();
    team.records(1, 1, 100, 0).ok();
    team.sends(2, &confirm).refused("waiting");
}
