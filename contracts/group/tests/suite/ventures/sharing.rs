//! The reserved documents: the limit within which a treasurer pays partners, and a group's name.

use folkmoot_api::document::DocumentKind;
use folkmoot_api::reserved::{PAYMENT_LIMIT, rename, set_payment_limit};
use folkmoot_group::charter::Covers;
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::Status;

use super::*;
use crate::world::houses::Funders;
use crate::world::roles::{appoint, role};
use crate::world::spec;

const MONTH: Seconds = Seconds::days(30);
const NO_LIMIT: &str = "no limit for paying";
const NO_PARTNER: &str = "only to the group's partners";

fn limit(cents: u64) -> Action {
    set_payment_limit(cents, "USD", MONTH)
}

fn registration() -> Action {
    let mut action = rename("Share resources");
    if let Action::AdoptDocument(document) = &mut action {
        document.kind = DocumentKind::Other("icn:registration".into());
    }
    action
}

/// Returns a venture whose first club has joined, started sharing and set a limit of $200 with one decision.
fn sharing(rules: CharterSpec) -> Venture {
    let world = World::new();
    let mut clubs = vec![Club::new(&world, "Payer", 4, rules)];
    clubs.extend(Venture::clubs(&world, 1));
    let venture = Venture::between(clubs, &[100, 0], &joint_charter());
    let mut actions = joining(&venture.group, 100);
    actions.extend([registration(), limit(20_000)]);
    venture.clubs[0].decides(actions);
    venture.clubs[1].decides(joining(&venture.group, 0));
    venture
}

fn pays(club: &Club, member: usize, to: &Group, cents: u128, cost: &str) -> Attempt {
    let payment = ExecuteMsg::SpendAllowance {
        role: PAYMENT_LIMIT.into(),
        to: to.address.to_string(),
        amount: coin(cents, USD),
        reason: cost.into(),
    };
    club.people[member].sends(&club.group, &payment)
}

#[test]
fn every_preset_joins_shares_and_sets_a_limit_with_one_decision() {
    for preset in Preset::all().filter(|preset| preset.name() != "federation") {
        println!("{}", preset.name());
        let venture = sharing(preset.charter(&Setting::default()));
        let (payer, owner) = (&venture.clubs[0], &venture.clubs[1]);
        pays(payer, 0, &owner.group, 2_500, "van").ok();
        assert_eq!(balance(&payer.group), OPENING_BALANCE - 2_600);
        pays(owner, 0, &payer.group, 1, "van").refused(NO_LIMIT);
    }
}

#[test]
fn the_limit_covers_a_period_and_each_cost_once() {
    let venture = sharing(charter().spec());
    let (payer, owner) = (&venture.clubs[0], &venture.clubs[1].group);
    pays(payer, 0, owner, 15_000, "first").ok();
    pays(payer, 1, owner, 1, "first").refused("already been paid");
    pays(payer, 1, owner, 5_001, "second").refused("may spend 5000");
    payer.decides(vec![limit(20_000)]);
    payer.decides(vec![actions::amend(1, charter().role(role("cook")).spec())]);
    pays(payer, 1, owner, 5_001, "second").refused("may spend 5000");
    venture.world.advance(MONTH);
    pays(payer, 1, owner, 20_000, "second").ok();
    payer.decides(vec![limit(0)]);
    venture.world.advance(MONTH);
    pays(payer, 0, owner, 1, "third").refused(NO_LIMIT);
}

#[test]
fn only_the_treasurer_pays_and_only_current_partners() {
    let venture = sharing(charter().role(role("treasurer")).spec());
    let (payer, owner) = (&venture.clubs[0], &venture.clubs[1]);
    payer.decides(vec![appoint(2, "treasurer")]);
    pays(payer, 0, &owner.group, 1, "van").refused("treasurer");
    let stranger = Club::new(&venture.world, "Stranger", 2, charter().spec());
    for other in [&stranger.group, &venture.group] {
        pays(payer, 1, other, 1, "van").refused(NO_PARTNER);
    }
    pays(payer, 1, &owner.group, 1, "van").ok();
    owner.leaves(&venture.group);
    pays(payer, 1, &owner.group, 1, "later").refused(NO_PARTNER);
}

#[test]
fn a_limit_is_decided_like_the_largest_payment_and_ends_under_oversight() {
    let large = Covers::SpendsAbove(vec![coin(1_000_000, USD)]);
    let rules = charter().procedure("payments", large, Rule::three_quarters(), Seconds::days(9));
    let venture = sharing(rules.spec());
    let (payer, owner) = (&venture.clubs[0], &venture.clubs[1].group);
    let view = payer.proposes(vec![limit(1)]).view();
    assert_eq!(view.rule, Rule::three_quarters());
    let (_, agreement) = Funders::offer(&payer.group, rules);
    payer.decides(agreement);
    pays(payer, 0, owner, 1, "van").refused(NO_LIMIT);
}

#[test]
fn neither_an_older_decision_nor_two_partners_change_a_setting() {
    let venture = sharing(charter().spec());
    let club = &venture.clubs[0];
    for (older, newer) in [(limit(90_000), limit(0)), (rename("Old"), rename("New"))] {
        let passed = club.group.passes(&club.everybody(), "Older", vec![older]);
        club.decides(vec![newer.clone()]);
        passed.executes();
        assert_eq!(passed.status(), Status::ExecutionFailed);

        let mut proposal = spec("Between us", vec![newer]);
        proposal.parties = vec![1.into(), 2.into()];
        let group = venture.group.address.to_string();
        let between = ExecuteMsg::ProposeUpstream { group, proposal };
        club.people[0]
            .sends(&club.group, &between)
            .refused("parties");
    }
}
