//! A representative proposes under a special rule of a joint group on another site.

use folkmoot_api::changes::RuleChange;
use folkmoot_api::charter::Round;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalId, ProposeUnder};
use folkmoot_proxy::limits::FIRST_HANDLE;
use folkmoot_proxy::statement::{Body, Refusal};
use folkmoot_rules::{Rule, Seconds, Status};

use crate::sites::refusal;
use crate::venture::Venture;
use crate::world::spec;

fn with_major_decisions() -> Venture {
    let venture = Venture::new();
    let round = Round::new(Rule::unanimity(), Seconds::days(7));
    let rules = SpecialRules::new(vec![SpecialRule::for_members("major", vec![], round)]);
    let changes = vec![RuleChange::replace_special_rules(
        SpecialRules::default(),
        rules,
    )];
    let change = venture.open(spec(
        "Rules",
        vec![Action::ChangeRules {
            version: 1,
            changes,
        }],
    ));
    venture.sync();
    let mirror = venture.farm.group.newest();
    mirror.is_voted(&venture.farmers, []);
    mirror.roll_up().ok();
    venture.sync();
    change.executes();
    venture
}

#[test]
fn a_proposal_under_a_stricter_rule_crosses_and_can_be_withdrawn() {
    let venture = with_major_decisions();
    let farm = &venture.farm;
    let group = farm.proxy.address.to_string();
    let mut under = ProposeUnder::new(venture.payment(5), "major");
    under.group = Some(group.clone());
    venture.farmers[0]
        .sends(&farm.group, &ExecuteMsg::from(under))
        .ok();
    let proposal = ProposalId(FIRST_HANDLE + farm.newest().number);
    venture.sync();
    let opened = venture.joint.group.newest();
    assert_eq!(
        Some(opened.view().rule),
        Rule::unanimity().stricter(Rule::majority_of_all())
    );

    let withdrawal = ExecuteMsg::WithdrawUpstream { group, proposal };
    venture.farmers[0].sends(&farm.group, &withdrawal).ok();
    venture.sync();
    assert_eq!(opened.status(), Status::Withdrawn);
}

#[test]
fn a_proposal_under_a_special_rule_can_go_only_to_the_linked_joint_group() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    let mut under = Box::new(ProposeUnder::new(venture.payment(5), "major"));
    let down = joint.forge(farm, None, Body::ProposeUnder(under.clone()));
    under.group = Some(venture.bakery.address.to_string());
    let beyond = farm.forge(joint, None, Body::ProposeUnder(under));
    for answer in [down, beyond] {
        assert_eq!(refusal(&answer), Some(Refusal::NotAllowed));
    }
}
