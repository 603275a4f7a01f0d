//! A venture joins a federation or another venture, and its clubs' members still cast its vote.

use folkmoot_api::founding::SetUp;
use folkmoot_api::silence::Silence;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg};
use folkmoot_presets::{Adjustment, DUES_FEDERATION, Setting, deciding};
use folkmoot_rules::{Outcome, Ratio, Status};

use super::*;

const VENTURES_LEAD: Seconds = Seconds::days(45);

/// Founds a group whose members are the venture and a bakery, and has both join it.
fn join_with_a_bakery(venture: &Venture, terms: impl Fn(&Club) -> ExecuteMsg) -> (Group, Club) {
    join_under(Adjustment::default(), venture, terms)
}

/// Like [`join_with_a_bakery`], with a change to each of the new group's votes.
fn join_under(
    adjustment: Adjustment,
    venture: &Venture,
    terms: impl Fn(&Club) -> ExecuteMsg,
) -> (Group, Club) {
    let world = &venture.world;
    let bakery = Club::new(world, "Bakery", 2, charter().spec());
    let mut rules = DUES_FEDERATION.charter(&Setting {
        max_lead_time: Some(VENTURES_LEAD),
        ..Setting::default()
    });
    for round in rules.procedures.iter_mut().filter_map(deciding) {
        adjustment.apply(round);
    }
    let founding = world
        .group("Above")
        .charter_spec(rules)
        .group_seat(&venture.group, VENTURES_LEAD)
        .group_seat(&bakery.group, LEAD);
    let founder = founding.founder();
    let above = founding.unfinished().found();
    for msg in [terms(&bakery), ExecuteMsg::Found {}] {
        world.attempt(&founder, &above.address, &msg).ok();
    }
    bakery.decides(joining(&above, 0));
    venture.decides(vec![actions::join(&above, VENTURES_LEAD)]);
    (above, bakery)
}

fn assert_that_the_clubs_members_decide(venture: &Venture, above: &Group, bakery: &Club) {
    for (supporters, status) in [(2, Status::Passed), (0, Status::Rejected)] {
        let joint = bakery.people[0].proposes_upstream(&bakery.group, above, "A fair", vec![]);
        joint.fan_out().ok();
        let bakerys_vote = bakery.group.mirror_of(&joint);
        bakerys_vote.is_voted(&bakery.people, []);
        bakerys_vote.roll_up().ok();
        let ventures_vote = venture.group.mirror_of(&joint);
        ventures_vote.fan_out().ok();
        assert_eq!(joint.view().outcome, Outcome::Undecided);
        for club in &venture.clubs {
            let mirror = club.group.mirror_of(&ventures_vote);
            mirror.is_voted(&club.people[..supporters], &club.people[supporters..]);
            mirror.roll_up().ok();
        }
        ventures_vote.roll_up().ok();
        joint.moves_on().ok();
        assert_eq!(joint.status(), status);
    }
}

#[test]
fn a_venture_joins_a_federation() {
    let venture = Venture::funded(&[100, 200]);
    let mut settings = SetUp::default();
    settings.voters = Some(2);
    let (federation, bakery) = join_with_a_bakery(&venture, |_| settings.clone().into());
    assert_that_the_clubs_members_decide(&venture, &federation, &bakery);
}

#[test]
fn a_venture_joins_another_venture() {
    let venture = Venture::funded(&[100, 200]);
    let (above, bakery) = join_with_a_bakery(&venture, |bakery| ExecuteMsg::SetVentureTerms {
        terms: BooksTerms::new(USD, bakery.address(), Vec::new()),
        agree_by: TIME_TO_AGREE.after(venture.world.now()),
    });
    assert_that_the_clubs_members_decide(&venture, &above, &bakery);
}

#[test]
fn skipping_a_vote_that_the_federation_has_decided_does_not_make_a_partner_silent() {
    let venture = Venture::funded(&[100, 200]);
    // With a quorum of half, the bakery's No decides the vote without the venture.
    let half = Adjustment {
        quorum: Some(Ratio::HALF),
        ..Adjustment::default()
    };
    let (federation, bakery) = join_under(half, &venture, |_| SetUp::default().into());
    let joint = bakery.people[0].proposes_upstream(&bakery.group, &federation, "A fair", vec![]);
    joint.fan_out().ok();
    let ventures_vote = venture.group.mirror_of(&joint);
    ventures_vote.fan_out().ok();
    let bakerys_vote = bakery.group.mirror_of(&joint);
    bakerys_vote.is_voted([], &bakery.people);
    bakerys_vote.roll_up().ok();
    joint.moves_on().ok();

    let skipped = venture.clubs[0].group.mirror_of(&ventures_vote);
    venture.world.advance_to(skipped.deadline());
    skipped.roll_up().ok();
    let silent: Vec<Silence> = venture.group.ask(&QueryMsg::SilentGroups {});
    assert_eq!(silent, []);
}
