//! A group becomes another's house only when both agree, and only the house can end the link.

use folkmoot_group::msg::{ExecuteMsg, LinkSide, LinkState, Standing};

use super::*;
use crate::world::houses::{dismiss_house, end_review};

#[test]
fn an_oversight_link_needs_both_groups_decisions() {
    let partners = Partners::founded(&shg_charter());
    let Partners { shg, tlc, .. } = &partners;
    partners.cell_decides(vec![appoint_house(shg, WEEK)]);
    assert_eq!(tlc.houses()[0].state, LinkState::Offered);
    assert_eq!(shg.reviewed(), []);
    // Until both agree, no stage can name the house.
    let next = tlc_charter(shg).spec();
    tlc.can_not_do(
        &partners.everybody(),
        vec![actions::amend(1, next.clone())],
        "has not agreed to review this group",
    );
    let agree = vec![become_house(tlc, WEEK)];
    shg.decides(&partners.stakeholders(), "Look at it", agree);
    for (link, other) in [(&tlc.houses()[0], shg), (&shg.reviewed()[0], tlc)] {
        assert_eq!(link.state, LinkState::Linked);
        assert_eq!(link.group, other.address.as_str());
        assert_eq!(link.response_time, WEEK);
    }
    partners.cell_decides(vec![actions::amend(1, next)]);
}

#[test]
fn an_overseer_can_make_the_first_link_offer() {
    let partners = Partners::founded(&shg_charter());
    let Partners { shg, tlc, .. } = &partners;
    let agree = vec![become_house(tlc, WEEK)];
    shg.decides(&partners.stakeholders(), "Look at it", agree.clone());
    shg.can_not_do(&partners.stakeholders(), agree, "there is already a link");
    // Both sides must name the same response time.
    tlc.can_not_do(
        &partners.everybody(),
        vec![appoint_house(shg, FORTNIGHT)],
        "decided on a response time of",
    );
    partners.cell_decides(vec![appoint_house(shg, WEEK)]);
    assert_eq!(tlc.houses()[0].state, LinkState::Linked);
}

#[test]
fn a_group_cannot_appoint_itself_or_untrusted_code_as_overseer() {
    let partners = Partners::founded(&shg_charter());
    let Partners { world, tlc, .. } = &partners;
    let refused = |actions, why| tlc.can_not_do(&partners.everybody(), actions, why);
    refused(vec![appoint_house(tlc, WEEK)], "its own house");
    refused(vec![become_house(tlc, WEEK)], "its own house");
    refused(
        vec![appoint_house(&partners.shg, Seconds::ZERO)],
        "a response time lies between",
    );
    let puppet = world.puppet("a look-alike");
    let look_alike = Action::AppointHouse {
        group: puppet.to_string(),
        response_time: WEEK,
    };
    refused(vec![look_alike], "which the charter does not trust");
}

/// An agreed or offered response time limits the house's later charters.
#[test]
fn the_response_time_limits_the_overseers_later_charters() {
    let partners = Partners::founded(&shg_charter());
    let Partners { shg, tlc, .. } = &partners;
    let slow = shg_charter().with(|charter| {
        charter.procedures[0] = folkmoot_group::charter::Procedure::new(
            "veto",
            Covers::Kinds(vec![ActionKind::Veto]),
            folkmoot_group::charter::Round::new(Rule::majority(), Seconds::days(8)),
        );
    });
    let late = shg_charter().upstream(Rule::majority(), Seconds::days(8));
    let dreams = shg_charter().delayed("veto", Seconds::days(3));
    let all = partners.stakeholders();
    // The house can't promise a response time that its current charter doesn't meet.
    shg.can_not_do(
        &all,
        vec![become_house(tlc, Seconds::days(4))],
        "a veto takes 5 d, longer than the response time of 4 d",
    );
    let agree = vec![become_house(tlc, WEEK)];
    shg.decides(&all, "Look at it", agree);
    for (next, why) in [
        (
            slow,
            "a veto takes 8 d, longer than the response time of 7 d",
        ),
        (dreams, "a veto takes 8 d"),
        (late, "a ratification takes 8 d"),
    ] {
        shg.can_not_do(&all, vec![actions::amend(1, next.spec())], why);
    }
}

#[test]
fn a_review_window_must_cover_the_overseers_response_time() {
    let partners = Partners::founded(&shg_charter());
    partners.link();
    let Partners { shg, tlc, .. } = &partners;
    let refused = |mode, window, why| {
        let next = bare_charter().then("budget", refer(shg, mode, window));
        let amend = vec![actions::amend(1, next.spec())];
        tlc.can_not_do(&partners.everybody(), amend, why);
    };
    let short = Seconds(WEEK.0 - 1);
    refused(
        ReviewMode::Optimistic,
        short,
        "shorter than the house needs: 7 d",
    );
    // A ratification also needs time for relaying the request and the answer.
    refused(
        ReviewMode::Ratify,
        WEEK,
        "shorter than the house needs: 8 d",
    );
    refused(ReviewMode::Optimistic, Seconds::ZERO, "must be above 0");
    refused(ReviewMode::Optimistic, Seconds::days(366), "is longer than");
    let twice = bare_charter()
        .then("budget", refer(shg, ReviewMode::Optimistic, WEEK))
        .then("budget", refer(shg, ReviewMode::Ratify, TEN_DAYS));
    let amend = vec![actions::amend(1, twice.spec())];
    tlc.can_not_do(&partners.everybody(), amend, "reviews a decision only once");
}

/// Neither a dismissal nor a direct message works.
#[test]
fn a_reviewed_group_cannot_dismiss_an_active_overseer() {
    let partners = Partners::new();
    let Partners {
        world, shg, tlc, ..
    } = &partners;
    tlc.can_not_do(
        &partners.everybody(),
        vec![dismiss_house(shg)],
        "a house lets a group go by its own decision",
    );
    assert_eq!(tlc.houses()[0].state, LinkState::Linked);
    let unlink = ExecuteMsg::Unlink {
        sender: LinkSide::Reviewed,
    };
    world
        .attempt(&tlc.address, &shg.address, &unlink)
        .refused("5 seats have");
    // A house with no members can be dismissed.
    for holder in &partners.holders {
        holder.sends(shg, &ExecuteMsg::Leave {}).ok();
    }
    partners.cell_decides(vec![dismiss_house(shg)]);
    assert_eq!((tlc.houses(), shg.reviewed()), (vec![], vec![]));
}

#[test]
fn an_overseer_that_ends_its_review_unlinks_both_sides() {
    let partners = Partners::new();
    let Partners {
        world, shg, tlc, ..
    } = &partners;
    let budget = partners.budget(20_000);
    let end = vec![end_review(tlc)];
    shg.decides(&partners.stakeholders(), "No more", end);
    assert_eq!((tlc.houses(), shg.reviewed()), (vec![], vec![]));
    // A decision that was waiting for review now proceeds.
    budget.refer().ok();
    budget.executes();
    assert_eq!(partners.paid(), 20_000);
    // The former house can't stop a decision that it was never notified of.
    world
        .attempt(
            &shg.address,
            &tlc.address,
            &ExecuteMsg::HearHouse {
                proposal: budget.id,
                says: folkmoot_group::msg::HouseSays::Hold { until: u64::MAX },
            },
        )
        .refused("there is no link");
}

#[test]
fn a_group_can_withdraw_its_own_oversight_offer() {
    let partners = Partners::founded(&shg_charter());
    let Partners { shg, tlc, .. } = &partners;
    partners.cell_decides(vec![appoint_house(shg, WEEK)]);
    partners.cell_decides(vec![dismiss_house(shg)]);
    let all = partners.stakeholders();
    shg.decides(&all, "Look at it", vec![become_house(tlc, WEEK)]);
    shg.decides(&all, "Or not", vec![end_review(tlc)]);
    assert_eq!((tlc.houses(), shg.reviewed()), (vec![], vec![]));
    let refused = "there is no link";
    tlc.can_not_do(&partners.everybody(), vec![dismiss_house(shg)], refused);
    shg.can_not_do(&all, vec![end_review(tlc)], refused);
}

/// A longer response time doesn't fit the windows in the charter, so the group can't offer the link and it can't be
/// completed.
#[test]
fn a_reappointed_overseers_response_time_must_fit_the_charter() {
    let partners = Partners::new();
    let Partners { shg, tlc, .. } = &partners;
    let everybody = partners.everybody();
    let three_weeks = Seconds::days(21);
    shg.decides(&partners.stakeholders(), "No more", vec![end_review(tlc)]);
    assert_eq!(tlc.houses(), []);
    let agree = vec![become_house(tlc, three_weeks)];
    shg.decides(&partners.stakeholders(), "Once more", agree);
    tlc.can_not_do(
        &everybody,
        vec![appoint_house(shg, three_weeks)],
        "shorter than the house needs: 21 d",
    );
    assert_eq!(tlc.houses(), []);
    // In the other order, the offer is rejected before any handshake is sent.
    shg.decides(&partners.stakeholders(), "No more", vec![end_review(tlc)]);
    tlc.can_not_do(
        &everybody,
        vec![appoint_house(shg, three_weeks)],
        "shorter than the house needs: 21 d",
    );
    let agree = vec![become_house(tlc, WEEK)];
    shg.decides(&partners.stakeholders(), "As before", agree);
    partners.cell_decides(vec![appoint_house(shg, WEEK)]);
    assert_eq!(tlc.houses()[0].state, LinkState::Linked);
}

#[test]
fn one_decision_appoints_an_overseer_names_it_in_the_rules_and_seats_its_members() {
    let world = World::new();
    let [member, funder] = ["Member", "Funder"].map(|name| world.cosmos(name));
    let seats = Covers::Kinds(vec![ActionKind::Seats]);
    let rules = charter().procedure("seats", seats, Rule::three_quarters(), WEEK);
    let team = world
        .group("Team")
        .people([&member])
        .charter(&rules)
        .found();
    let house = world
        .group("Funders")
        .people([&funder])
        .charter(&shg_charter())
        .found();
    house.decides(&[&funder], "Oversee", vec![become_house(&team, WEEK)]);
    let reviewed = rules.then("ordinary", refer(&house, ReviewMode::Optimistic, FORTNIGHT));
    let amend = actions::amend(1, reviewed.spec());
    let starting = |standing| {
        vec![
            appoint_house(&house, WEEK),
            amend.clone(),
            actions::admit(funder.seat_as(standing)),
        ]
    };
    team.can_not_do(&[&member], vec![amend.clone()], house.address.as_str());
    team.can_not_do(&[&member], starting(Standing::Core), "seats");
    team.decides(&[&member], "Start", starting(Standing::Observer));
    assert_eq!(team.charter().version, 2);
    assert_eq!(team.houses()[0].state, LinkState::Linked);
}
