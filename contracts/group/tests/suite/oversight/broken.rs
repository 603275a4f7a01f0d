//! A house with a broken contract can't freeze the group that it reviews.

use folkmoot_group::msg::{ExecuteMsg, HouseSays, LinkSide, LinkState};
use folkmoot_rules::Status;

use super::*;
use crate::world::checksum;

/// A cell whose house is a contract that gives an invalid answer to every notice.
struct Broken {
    world: World,
    cell: Vec<Person>,
    tlc: Group,
    house: Addr,
    builder: Addr,
}

impl Broken {
    fn new() -> Self {
        let world = World::new();
        let cell = world.crowd("cell member", 3);
        let trusting = || bare_charter().trusts(checksum(b"a look-alike"));
        let tlc = world.group("Top Level Cell").people(&cell);
        let tlc = tlc.charter(&trusting()).found();
        tlc.receives(50_000);
        let house = world.puppet("a broken house");
        let everybody: Vec<&Person> = cell.iter().collect();
        let appoint = Action::AppointHouse {
            group: house.to_string(),
            response_time: WEEK,
        };
        tlc.decides(&everybody, "Our house", vec![appoint]);
        assert_eq!(tlc.houses()[0].state, LinkState::Linked);
        let stage = |mode, window| {
            folkmoot_group::charter::Stage::Refer(folkmoot_group::charter::Refer {
                house: house.to_string(),
                mode,
                window,
                min_height_delta: 0,
            })
        };
        let next = trusting()
            .then("budget", stage(ReviewMode::Optimistic, FORTNIGHT))
            .then("state", stage(ReviewMode::Ratify, TEN_DAYS));
        tlc.decides(&everybody, "A house", vec![actions::amend(1, next.spec())]);
        let builder = world.account("the builder");
        Self {
            world,
            cell,
            tlc,
            house,
            builder,
        }
    }

    fn passes(&self, title: &str, action: Action) -> Proposal {
        let everybody: Vec<&Person> = self.cell.iter().collect();
        self.tlc.passes(&everybody, title, vec![action])
    }
}

/// After no answer in two blocks, the decision waits for two windows and then proceeds.
#[test]
fn an_unanswered_review_request_doubles_the_window() {
    let broken = Broken::new();
    let budget = broken.passes("A budget", actions::spend(&broken.builder, 20_000));
    let asked_until = budget.status();
    broken.world.in_one_block(|| {
        budget.refer().ok();
        budget.refer().ok();
    });
    assert_eq!(budget.status(), asked_until);
    let refers = broken.world.now();
    budget.refer().ok();
    let until = refers + 2 * FORTNIGHT.0;
    assert_eq!(budget.status(), Status::Referred { until });
    // Referring again still gets no answer, and doesn't restart the wait.
    broken.world.advance(Seconds::days(5));
    budget.refer().ok();
    assert_eq!(budget.status(), Status::Referred { until });
    broken.world.advance_to(until - 1);
    budget.execution().refused("is under review by a house");
    broken.world.advance_to(until);
    budget.executes();
    assert_eq!(broken.world.balance(&broken.builder), 20_000);
}

/// Even the rules aren't frozen. After two silences, the house only gets a notice, and the decision waits that out.
#[test]
fn a_broken_overseer_cannot_block_a_ratification_forever() {
    let broken = Broken::new();
    let next = bare_charter().spec();
    let amend = || broken.passes("Do without it", actions::amend(2, next.clone()));
    for _ in 0..2 {
        let proposal = amend();
        proposal.refer().ok();
        proposal.refer().ok();
        broken.world.advance(Seconds::days(8));
        assert_eq!(proposal.status(), Status::Lapsed);
    }
    let third = amend();
    let refers = broken.world.now();
    third.refer().ok();
    third.refer().ok();
    let until = refers + 2 * 3 * FORTNIGHT.0;
    assert_eq!(third.status(), Status::Referred { until });
    broken.world.advance_to(until);
    third.executes();
    assert_eq!(broken.tlc.charter().charter, next);
}

/// The house's error text is truncated, and an invalid answer counts as no answer.
#[test]
fn an_overseers_long_error_is_truncated_and_an_invalid_answer_is_ignored() {
    let broken = Broken::new();
    let spend = || actions::spend(&broken.builder, 20_000);
    let refused = broken.passes("300", spend());
    let told = refused.refer().ok();
    let attributes = told.events.iter().flat_map(|event| &event.attributes);
    let longest = attributes.map(|one| one.value.len()).max();
    assert_eq!(longest, Some(300));
    assert_eq!(refused.review().unanswered, None);
    let endless = broken.passes("70000", spend());
    endless.refer().ok();
    endless.refer().ok();
    assert!(endless.review().unanswered.is_some());
}

/// The house's text is reduced to one line of visible characters, so it can't imitate the program's output.
#[test]
fn an_overseers_error_text_is_reduced_to_one_visible_line() {
    let broken = Broken::new();
    let spend = actions::spend(&broken.builder, 20_000);
    let told = broken.passes("forged", spend).refer().ok();
    let attributes = told.events.iter().flat_map(|event| &event.attributes);
    let mut reasons = attributes.filter(|one| one.key == "reason");
    let reason = reasons.next().map(|one| one.value.as_str());
    assert_eq!(reason, Some("no\u{fffd}proposal 1: executed\u{fffd}"));
}

#[test]
fn an_overseer_that_accepted_no_review_request_cannot_hold_the_decision() {
    let broken = Broken::new();
    let budget = broken.passes("A budget", actions::spend(&broken.builder, 20_000));
    let hold = ExecuteMsg::HearHouse {
        proposal: budget.id,
        says: HouseSays::Hold { until: u64::MAX },
    };
    let say = |msg: &ExecuteMsg| {
        broken
            .world
            .puppet_calls(&broken.house, &broken.tlc.address, msg)
    };
    // The house hasn't accepted a notice, so there is nothing to hold.
    say(&hold).refused("it is not waiting for a house");
    budget.refer().ok();
    say(&hold).refused("it is not waiting for a house");
    let lets_go = ExecuteMsg::Unlink {
        sender: LinkSide::House,
    };
    say(&lets_go).ok();
    assert_eq!(broken.tlc.houses(), []);
    broken.world.advance(Seconds::days(28));
    budget.refer().ok();
    budget.executes();
}

/// The hold of a house that did accept the notice expires too.
#[test]
fn a_hold_expires_however_often_it_is_repeated() {
    let partners = Partners::new();
    let Partners {
        world, shg, tlc, ..
    } = &partners;
    let budget = partners.noticed_budget(20_000);
    let ends = shg.notice_of(&budget).ends.at;
    let hold = ExecuteMsg::HearHouse {
        proposal: budget.id,
        says: HouseSays::Hold { until: u64::MAX },
    };
    for days in [1, 6, 6] {
        world.advance(Seconds::days(days));
        world.attempt(&shg.address, &tlc.address, &hold).ok();
    }
    let buffer = tlc.charter().charter.relay_buffer;
    world.advance_to(ends);
    world
        .attempt(&shg.address, &tlc.address, &hold)
        .refused("it is not waiting for a house");
    world.advance_to(ends + WEEK.0 + buffer.0);
    budget.executes();
}
