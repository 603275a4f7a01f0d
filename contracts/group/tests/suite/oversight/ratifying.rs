//! Ratification: the house must approve in its own mirror before the deadline, or the decision fails.

use folkmoot_group::msg::Origin;
use folkmoot_rules::{Choice, HouseWord, Signal, Status, UpstreamBallot};

use super::*;
use folkmoot_group::msg::Verdict;

impl Partners {
    /// Refers a cell state document, lets the house's mirror end without votes, and rolls up the silence.
    fn sleeps_over(&self, title: &str) -> Proposal {
        let state = self.cell_state(title);
        state.refer().ok();
        let mirror = self.shg.ratification_of(&state);
        self.world.advance_to(mirror.deadline());
        mirror.roll_up().ok();
        assert_eq!(state.status(), Status::Lapsed);
        assert_eq!(state.review().word, Some(HouseWord::Silent));
        state
    }
}

#[test]
fn a_ratification_is_decided_by_the_overseers_upstream_policy() {
    let partners = Partners::new();
    let state = partners.cell_state("Our cell");
    state.refer().ok();
    let mirror = partners.shg.ratification_of(&state);
    let view = mirror.view();
    assert_eq!(view.procedure, "upstream");
    assert_eq!(view.rule, Rule::three_quarters());
    assert_eq!(view.content_hash, state.view().content_hash);
    assert!(
        matches!(&view.origin, Origin::Review { group, proposal, .. }
        if group == partners.tlc.address.as_str() && *proposal == state.id)
    );
    // Three of five is 60%, which is not enough.
    mirror.is_voted(&partners.holders[..3], &partners.holders[3..]);
    mirror.roll_up().ok();
    assert_eq!(
        mirror.rolled_up(),
        (UpstreamBallot::Signal(Signal::No), Verdict::Counted)
    );
    assert_eq!(state.status(), Status::Lapsed);
    assert_eq!(state.review().word, Some(HouseWord::No));
    let _ = mirror.roll_up().ok_without_change();
}

/// The electorate is the house's members at the start of the block in which it is asked.
#[test]
fn a_ratification_uses_the_overseers_electorate_at_the_time_of_the_request() {
    let partners = Partners::new();
    let ann = partners.world.cosmos("Ann");
    let state = partners.cell_state("Our cell");
    let admit = vec![actions::admit(ann.seat())];
    partners.shg.decides(&partners.stakeholders(), "Ann", admit);
    state.refer().ok();
    let mirror = partners.shg.ratification_of(&state);
    assert_eq!(mirror.view().electorate.seats, 6);
    ann.votes(&mirror, Choice::Yes);
}

#[test]
fn a_ratification_lapses_unless_requested_in_the_first_half_of_the_buffer() {
    let partners = Partners::new();
    let state = partners.cell_state("Our cell");
    let begun = state.view().stages[0].begun.unwrap();
    let until = begun + Seconds::hours(12).0;
    assert_eq!(state.status(), Status::Referred { until });
    partners.world.advance_to(until);
    assert_eq!(state.status(), Status::Lapsed);
    state.refer().refused("is lapsed");
}

#[test]
fn a_late_ratification_does_not_count() {
    let partners = Partners::new();
    let state = partners.cell_state("Our cell");
    state.refer().ok();
    let mirror = partners.shg.ratification_of(&state);
    mirror.is_voted(&partners.holders, []);
    let over = state.view().stages[0].until.unwrap();
    partners.world.advance_to(over - 1);
    assert_eq!(state.status(), Status::Referred { until: over });
    partners.world.advance_to(over);
    assert_eq!(state.status(), Status::Lapsed);
    mirror.roll_up().ok();
    assert_eq!(mirror.rolled_up().1, Verdict::Superseded);
    assert_eq!(state.status(), Status::Lapsed);
}

#[test]
fn a_ratification_request_cannot_be_vetoed() {
    let partners = Partners::new();
    let state = partners.cell_state("Our cell");
    state.refer().ok();
    partners.holders[0]
        .tries_to_veto(&partners.shg, &state)
        .refused("there is nothing to veto");
    // A concern is recorded, but doesn't extend the window.
    let before = state.status();
    partners.holders[0]
        .raises_concern(&partners.shg, &state, "Hm.")
        .ok();
    assert_eq!(state.status(), before);
}

/// A silent house can't freeze the group. The third time, it only gets a notice, with three windows to react.
#[test]
fn two_missed_ratifications_make_the_third_review_optimistic() {
    let partners = Partners::new();
    let Partners { world, shg, .. } = &partners;
    let first = partners.sleeps_over("Our cell");
    // Wait first, because a second silence within the response time wouldn't count.
    world.advance(Seconds::days(8));
    let second = partners.sleeps_over("Our cell");
    assert_eq!(first.view().content_hash, second.view().content_hash);
    let third = partners.cell_state("Our cell");
    third.refer().ok();
    let noticed = shg.notice_of(&third);
    assert_eq!(
        (noticed.mode, noticed.mirror),
        (ReviewMode::Optimistic, None)
    );
    assert_eq!(noticed.ends.at, noticed.taken.at + 3 * TEN_DAYS.0);
    world.advance_to(noticed.ends.at - 1);
    third.execution().refused("is under review by a house");
    world.advance_to(noticed.ends.at);
    third.executes();
    assert_eq!(third.status(), Status::Executed);
    // The count starts again.
    let fourth = partners.cell_state("Our cell");
    fourth.refer().ok();
    assert!(shg.notice_of(&fourth).mirror.is_some());
}

#[test]
fn an_overseer_can_still_veto_after_two_missed_ratifications() {
    let partners = Partners::new();
    partners.sleeps_over("Our cell");
    partners.world.advance(Seconds::days(8));
    partners.sleeps_over("Our cell");
    let third = partners.cell_state("Our cell");
    third.refer().ok();
    let ground = folkmoot_group::action::Ground::MisalignedWithPurpose;
    let stop = partners.holders[0].vetoes(&partners.shg, &third, ground);
    partners.agree(&stop, 3);
    stop.executes();
    assert_eq!(third.status(), Status::Vetoed);
}

/// The house's response time must pass between two silences.
#[test]
fn missed_ratifications_within_one_response_time_count_once() {
    let partners = Partners::new();
    partners.sleeps_over("Our cell");
    partners.sleeps_over("Our cell");
    let third = partners.cell_state("Our cell");
    third.refer().ok();
    assert!(partners.shg.notice_of(&third).mirror.is_some());
}

/// Nobody votes on a rescinded decision. If that counted as silence, a cell could refer and rescind until its house
/// seemed asleep.
#[test]
fn a_rescinded_decision_is_not_a_missed_ratification() {
    let partners = Partners::new();
    let Partners {
        world, shg, tlc, ..
    } = &partners;
    for _ in 0..2 {
        let state = partners.cell_state("Our cell");
        state.refer().ok();
        let mirror = shg.ratification_of(&state);
        let proposal = state.id;
        let rescind = vec![Action::Rescind { proposal }];
        tlc.decides(&partners.everybody(), "Not yet", rescind);
        assert!(shg.notice_of(&state).closed);
        world.advance_to(mirror.deadline());
        mirror.roll_up().ok();
        assert_eq!(mirror.rolled_up().1, Verdict::Superseded);
        world.advance(Seconds::days(8));
    }
    let third = partners.cell_state("Our cell");
    third.refer().ok();
    assert!(shg.notice_of(&third).mirror.is_some());
}

/// Silences are counted per content hash, and an answer resets the count.
#[test]
fn missed_ratifications_are_counted_per_content_and_reset_by_an_answer() {
    let partners = Partners::new();
    partners.sleeps_over("Our cell");
    partners.world.advance(Seconds::days(8));
    let other = partners.cell_state("Another cell");
    other.refer().ok();
    assert!(partners.shg.notice_of(&other).mirror.is_some());
    let state = partners.cell_state("Our cell");
    state.refer().ok();
    let mirror = partners.shg.ratification_of(&state);
    mirror.is_voted([], &partners.holders);
    mirror.roll_up().ok();
    partners.world.advance(Seconds::days(8));
    partners.sleeps_over("Our cell");
    let third = partners.cell_state("Our cell");
    third.refer().ok();
    assert!(partners.shg.notice_of(&third).mirror.is_some());
}

/// The house decides by consensus minus one. One block survives the resolving phase, and four of five ratify.
#[test]
fn an_overseer_using_consensus_minus_one_ratifies_despite_one_block() {
    let shg = shg_charter().with(|charter| {
        charter.upstream.round = folkmoot_group::charter::Round {
            resolving: Some(folkmoot_rules::Resolving {
                period: Seconds::days(2),
                fallback: folkmoot_rules::Fallback::Drop,
            }),
            ..folkmoot_group::charter::Round::new(Rule::consensus_minus_one(), Seconds::days(3))
        };
    });
    let partners = Partners::with(tlc_charter, &shg);
    for (yes, word) in [(4, HouseWord::Yes { at: 0 }), (2, HouseWord::No)] {
        let state = partners.cell_state(&format!("Our cell, {yes}"));
        state.refer().ok();
        let mirror = partners.shg.ratification_of(&state);
        for holder in &partners.holders[..yes] {
            holder.votes(&mirror, Choice::Yes);
        }
        for holder in &partners.holders[yes..4] {
            holder.votes(&mirror, Choice::Abstain);
        }
        partners.holders[4].blocks(&mirror, "not so");
        mirror.roll_up().refused("undecided");
        mirror.moves_on().ok();
        assert_eq!(mirror.status().as_str(), "resolving");
        mirror.roll_up().refused("undecided");
        partners.world.advance_to(mirror.deadline());
        mirror.roll_up().ok();
        let found = state.review().word.unwrap();
        let same = std::mem::discriminant(&found) == std::mem::discriminant(&word);
        assert!(same, "{yes}: {found:?}");
    }
}

/// The house's translation is irrelevant: its answer is yes or no as soon as the mirror is decided.
#[test]
fn an_overseer_with_a_split_translation_answers_yes_or_no() {
    let shg = shg_charter().translation(folkmoot_rules::Translation::Split {});
    let partners = Partners::with(tlc_charter, &shg);
    let state = partners.cell_state("Our cell");
    state.refer().ok();
    let mirror = partners.shg.ratification_of(&state);
    mirror.is_voted(&partners.holders[..4], []);
    mirror.roll_up().ok();
    assert!(matches!(state.review().word, Some(HouseWord::Yes { .. })));
}
