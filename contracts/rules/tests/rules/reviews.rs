//! The stages after the deciding round, compared with a slow model that steps through each second.

use folkmoot_rules::{
    Facts, Height, HouseWord, Later, Moment, Moved, Outcome, Review, ReviewFacts, ReviewMode,
    Seconds, Status, course, status,
};
use proptest::prelude::*;

use crate::properties::config;

const DAY: u64 = 86_400;
const WEEK: u64 = 7 * DAY;

/// Builds a fourteen-day review whose notice was accepted in time.
fn notice_taken(at: u64) -> Review {
    Review {
        facts: ReviewFacts {
            asked: Some(Moment {
                at,
                height: Height(10),
            }),
            ..ReviewFacts::default()
        },
        ..review(ReviewMode::Optimistic)
    }
}

fn review(mode: ReviewMode) -> Review {
    Review {
        mode,
        window: Seconds(2 * WEEK),
        min_height_delta: 0,
        ask_within: Seconds(2 * DAY),
        facts: ReviewFacts::default(),
    }
}

/// Builds the facts of a proposal that passed at time zero.
fn passed(later: Vec<Later>) -> Facts {
    Facts {
        deadline: 0,
        later,
        execution_window: Seconds(30 * DAY),
        ..Facts::default()
    }
}

fn stands(review: Review, at: u64) -> Status {
    let now = Moment {
        at,
        height: Height(1_000),
    };
    status(&passed(vec![Later::Refer(review)]), Outcome::Passed, now)
}

#[test]
fn a_decision_lapses_if_its_review_request_is_never_accepted() {
    for mode in [ReviewMode::Ratify, ReviewMode::Optimistic] {
        let until = 2 * DAY;
        assert_eq!(
            stands(review(mode), until - 1),
            Status::Referred { until },
            "{mode:?}"
        );
        assert_eq!(stands(review(mode), until), Status::Lapsed, "{mode:?}");
    }
}

#[test]
fn a_review_window_starts_when_the_request_is_accepted_and_concerns_extend_it() {
    let mut review = notice_taken(DAY);
    let until = DAY + 2 * WEEK;
    assert_eq!(stands(review, until - 1), Status::Referred { until });
    assert_eq!(stands(review, until), Status::Passed);
    review.facts.extension = Seconds(WEEK);
    assert_eq!(
        stands(review, until),
        Status::Referred {
            until: until + WEEK
        }
    );
    assert_eq!(stands(review, until + WEEK), Status::Passed);
}

#[test]
fn a_hold_outlasts_the_window_and_a_veto_ends_it() {
    let mut review = notice_taken(0);
    let until = 2 * WEEK + 5 * DAY;
    review.facts.held_until = Some(until);
    assert_eq!(stands(review, until - 1), Status::Referred { until });
    assert_eq!(stands(review, until), Status::Passed);
    review.facts.word = Some(HouseWord::Vetoed);
    assert_eq!(stands(review, DAY), Status::Vetoed);
    assert_eq!(stands(review, until + 60 * DAY), Status::Vetoed);
}

#[test]
fn an_unanswered_review_request_doubles_the_window() {
    let mut review = review(ReviewMode::Optimistic);
    review.facts.unanswered = Some(Moment {
        at: 0,
        height: Height(10),
    });
    let until = 4 * WEEK;
    assert_eq!(stands(review, until - 1), Status::Referred { until });
    assert_eq!(stands(review, until), Status::Passed);
    // The window starts when the notice is accepted.
    review.facts.asked = Some(Moment {
        at: WEEK,
        height: Height(20),
    });
    assert_eq!(stands(review, 3 * WEEK), Status::Passed);
}

#[test]
fn a_chain_halt_does_not_shorten_the_review_window() {
    let mut review = notice_taken(0);
    review.min_height_delta = 100;
    let facts = passed(vec![Later::Refer(review)]);
    let stands = |at, height| {
        let height = Height(height);
        status(&facts, Outcome::Passed, Moment { at, height })
    };
    let until = 2 * WEEK;
    // The chain produced twenty blocks, then halted for eight weeks.
    assert_eq!(stands(8 * WEEK, 30), Status::Referred { until });
    assert_eq!(stands(8 * WEEK, 109), Status::Referred { until });
    // The execution window's time is over, but it also lasts the same number of blocks.
    assert_eq!(stands(8 * WEEK, 110), Status::Passed);
    assert_eq!(stands(8 * WEEK, 209), Status::Passed);
    assert_eq!(stands(8 * WEEK, 210), Status::Expired);
}

#[test]
fn a_decision_that_needs_ratification_proceeds_only_after_a_yes() {
    let mut review = review(ReviewMode::Ratify);
    review.facts.asked = Some(Moment {
        at: DAY,
        height: Height(1),
    });
    let until = 2 * WEEK;
    assert_eq!(stands(review, until - 1), Status::Referred { until });
    assert_eq!(stands(review, until), Status::Lapsed);
    for word in [HouseWord::No, HouseWord::Silent] {
        review.facts.word = Some(word);
        assert_eq!(stands(review, 2 * DAY), Status::Lapsed, "{word:?}");
    }
    review.facts.word = Some(HouseWord::Yes { at: 3 * DAY });
    assert_eq!(stands(review, 3 * DAY), Status::Passed);
    // Later stages start at the approval.
    let rests = passed(vec![Later::Refer(review), Later::Delay(Seconds(DAY))]);
    let now = Moment {
        at: 3 * DAY,
        height: Height(1),
    };
    let found = course(&rests, Outcome::Passed, now);
    assert_eq!(found.status, Status::Delayed { until: 4 * DAY });
    assert_eq!(found.begun, [0, 3 * DAY]);
}

/// A chain halt doesn't shorten the time for ratifying either.
#[test]
fn a_chain_halt_does_not_shorten_the_time_to_ratify() {
    let mut review = review(ReviewMode::Ratify);
    review.min_height_delta = 100;
    review.facts.asked = Some(Moment {
        at: 0,
        height: Height(10),
    });
    let facts = passed(vec![Later::Refer(review)]);
    let until = 2 * WEEK;
    let stands = |at, height| {
        let height = Height(height);
        status(&facts, Outcome::Passed, Moment { at, height })
    };
    for height in [10, 109] {
        assert_eq!(stands(until, height), Status::Referred { until });
    }
    assert_eq!(stands(until - 1, 110), Status::Referred { until });
    for height in [110, 111] {
        assert_eq!(stands(until, height), Status::Lapsed);
    }
}

/// While a proposal is referred, the last stage that has begun is the running review. Otherwise no review is running.
#[test]
fn the_current_review_is_the_last_stage_that_has_begun() {
    let mut first = notice_taken(0);
    first.facts.word = Some(HouseWord::Yes { at: 0 });
    let second = review(ReviewMode::Ratify);
    let facts = passed(vec![
        Later::Refer(first),
        Later::Delay(Seconds(DAY)),
        Later::Refer(second),
    ]);
    let runs = |at| {
        let found = course(
            &facts,
            Outcome::Passed,
            Moment {
                at,
                height: Height(1),
            },
        );
        found.review(&facts).copied()
    };
    assert_eq!(runs(0), None);
    assert_eq!(runs(DAY), Some(second));
    assert_eq!(runs(WEEK), None);
}

#[test]
fn missed_ratifications_lead_to_an_optimistic_review_with_three_windows() {
    let mut review = review(ReviewMode::Ratify);
    review.facts.asleep = true;
    review.facts.asked = Some(Moment {
        at: DAY,
        height: Height(1),
    });
    let until = DAY + 6 * WEEK;
    assert_eq!(stands(review, until - 1), Status::Referred { until });
    assert_eq!(stands(review, until), Status::Passed);
}

#[test]
fn a_decision_proceeds_when_its_overseer_releases_it() {
    for mode in [ReviewMode::Ratify, ReviewMode::Optimistic] {
        let mut review = review(mode);
        review.facts.word = Some(HouseWord::Released { at: DAY });
        assert_eq!(stands(review, DAY), Status::Passed, "{mode:?}");
    }
}

#[test]
fn an_escalated_proposal_proceeds_only_if_the_overseer_approves() {
    let mut review = review(ReviewMode::Escalate);
    let stands = |review, outcome, at| {
        let facts = passed(vec![Later::Refer(review), Later::Delay(Seconds(DAY))]);
        status(
            &facts,
            outcome,
            Moment {
                at,
                height: Height(1_000),
            },
        )
    };
    let blocked = |review, at| stands(review, Outcome::Blocked, at);
    // Nobody asked in time.
    let until = 2 * DAY;
    assert_eq!(blocked(review, until - 1), Status::Referred { until });
    assert_eq!(blocked(review, until), Status::Blocked);
    // The house didn't answer in time.
    review.facts.asked = Some(Moment {
        at: DAY,
        height: Height(1),
    });
    let until = 2 * WEEK;
    assert_eq!(blocked(review, until - 1), Status::Referred { until });
    assert_eq!(blocked(review, until), Status::Blocked);
    // The house said no, stayed silent, or released the group.
    for word in [
        HouseWord::No,
        HouseWord::Silent,
        HouseWord::Released { at: DAY },
    ] {
        review.facts.word = Some(word);
        assert_eq!(blocked(review, 2 * DAY), Status::Blocked, "{word:?}");
    }
    // Later stages start at the approval.
    review.facts.word = Some(HouseWord::Yes { at: 3 * DAY });
    let until = 4 * DAY;
    assert_eq!(blocked(review, 3 * DAY), Status::Delayed { until });
    assert_eq!(blocked(review, until), Status::Passed);
    // A proposal that wasn't blocked isn't escalated.
    review.facts = ReviewFacts::default();
    assert_eq!(
        stands(review, Outcome::Passed, 0),
        Status::Delayed { until: DAY }
    );
    assert_eq!(stands(review, Outcome::Passed, DAY), Status::Passed);
    assert_eq!(stands(review, Outcome::Rejected, 0), Status::Rejected);
    assert_eq!(stands(review, Outcome::NoQuorum, 0), Status::NoQuorum);
}

#[test]
fn a_blocked_proposal_does_not_go_to_ratification_or_optimistic_review() {
    for mode in [ReviewMode::Ratify, ReviewMode::Optimistic] {
        let facts = passed(vec![Later::Refer(review(mode))]);
        let now = Moment {
            at: 0,
            height: Height(1),
        };
        assert_eq!(status(&facts, Outcome::Blocked, now), Status::Blocked);
    }
}

#[test]
fn review_modes_and_stages_have_the_expected_names_and_json() {
    assert_eq!(ReviewMode::Ratify.as_str(), "ratify");
    assert_eq!(ReviewMode::Optimistic.as_str(), "optimistic");
    assert_eq!(ReviewMode::Escalate.as_str(), "escalate");
    let facts = passed(vec![
        Later::Refer(notice_taken(5)),
        Later::Delay(Seconds(3)),
    ]);
    let json = serde_json::to_value(&facts).unwrap();
    assert_eq!(json["later"][1], serde_json::json!({ "delay": 3 }));
    assert_eq!(serde_json::from_value::<Facts>(json).unwrap(), facts);
}

fn escalates(stage: &Later) -> bool {
    matches!(stage, Later::Refer(review) if review.mode == ReviewMode::Escalate)
}

fn lapsed(review: &Review) -> Status {
    match review.mode {
        ReviewMode::Escalate => Status::Blocked,
        ReviewMode::Ratify | ReviewMode::Optimistic => Status::Lapsed,
    }
}

/// Computes a decided proposal's status at `now` by stepping through each second, and only then counting blocks.
fn lived(facts: &Facts, decided: Moved, now: Moment) -> Status {
    let blocked = decided.outcome == Outcome::Blocked;
    if blocked && !facts.later.first().is_some_and(escalates) {
        return Status::Blocked;
    }
    let mut stages = facts
        .later
        .iter()
        .filter(|stage| blocked || !escalates(stage));
    let mut stage = stages.next();
    let mut begun = decided.at;
    let mut expires_at_height = Height::default();
    for second in decided.at..=now.at {
        // Several stages may end in the same second.
        while let Some(running) = stage {
            let ends = match running {
                Later::Delay(length) => second >= begun + length.0,
                Later::Refer(review) => match review.facts.word {
                    Some(HouseWord::Vetoed) => return Status::Vetoed,
                    Some(HouseWord::No | HouseWord::Silent) => return lapsed(review),
                    Some(HouseWord::Released { .. }) if escalates(running) => {
                        return Status::Blocked;
                    }
                    Some(HouseWord::Yes { at } | HouseWord::Released { at }) => second >= at,
                    None => match lived_review(review, begun, second, now) {
                        Ok(ends) => ends,
                        Err(status) => return status,
                    },
                },
            };
            if !ends {
                break;
            }
            if let Later::Refer(Review {
                min_height_delta,
                facts:
                    ReviewFacts {
                        asked,
                        unanswered,
                        word: None,
                        ..
                    },
                ..
            }) = running
            {
                let from = asked.or(*unanswered).unwrap_or_default();
                expires_at_height =
                    expires_at_height.max(Height(from.height.0 + 2 * min_height_delta));
            }
            begun = second;
            stage = stages.next();
        }
    }
    match stage {
        Some(Later::Delay(length)) => {
            // Consecutive delays count as one.
            let rest = stages.map_while(|next| match next {
                Later::Delay(length) => Some(length.0),
                Later::Refer(_) => None,
            });
            Status::Delayed {
                until: begun + length.0 + rest.sum::<u64>(),
            }
        }
        Some(Later::Refer(review)) => Status::Referred {
            until: waits_until(review, begun),
        },
        None if now.at >= begun + facts.execution_window.0 && now.height >= expires_at_height => {
            Status::Expired
        }
        None => Status::Passed,
    }
}

/// Whether an unanswered review has ended by this second. Returns an error if that also ends the proposal.
fn lived_review(review: &Review, begun: u64, second: u64, now: Moment) -> Result<bool, Status> {
    let silence_is_yes = review.mode == ReviewMode::Optimistic || review.facts.asleep;
    let asked = if silence_is_yes {
        review.facts.asked.or(review.facts.unanswered)
    } else {
        review.facts.asked
    };
    let until = waits_until(review, begun);
    match asked {
        _ if second < until => Ok(false),
        None => Err(lapsed(review)),
        Some(asked) if now.height.0 < asked.height.0 + review.min_height_delta => Ok(false),
        Some(_) if silence_is_yes => Ok(true),
        Some(_) => Err(lapsed(review)),
    }
}

fn waits_until(review: &Review, begun: u64) -> u64 {
    let facts = &review.facts;
    let by_notice = review.mode == ReviewMode::Optimistic || facts.asleep;
    let window = review.window.0 * if facts.asleep { 3 } else { 1 };
    let held = facts.held_until.unwrap_or(0);
    match (by_notice, facts.asked, facts.unanswered) {
        (true, Some(asked), _) => (asked.at + window + facts.extension.0).max(held),
        (true, None, Some(first)) => (first.at + 2 * window + facts.extension.0).max(held),
        (false, Some(_), _) => begun + window,
        _ => begun + review.ask_within.0,
    }
}

/// Generates a house's answer, which is never in the future.
fn word() -> impl Strategy<Value = Option<HouseWord>> {
    prop_oneof![
        5 => Just(None),
        1 => (0_u64..=10).prop_map(|at| Some(HouseWord::Yes { at })),
        1 => (0_u64..=10).prop_map(|at| Some(HouseWord::Released { at })),
        1 => Just(Some(HouseWord::No)),
        1 => Just(Some(HouseWord::Silent)),
        1 => Just(Some(HouseWord::Vetoed)),
    ]
}

prop_compose! {
    fn any_review()(
        mode in prop::sample::select(vec![ReviewMode::Ratify, ReviewMode::Optimistic, ReviewMode::Escalate]),
        window in 1_u64..20,
        min_height_delta in 0_u64..4,
        ask_within in 1_u64..8,
        asked in prop::option::of((0_u64..30, 0_u64..6)),
        unanswered in prop::option::of((0_u64..30, 0_u64..6)),
        extension in prop_oneof![Just(0_u64), 1_u64..10],
        held_until in prop::option::of(0_u64..60),
        word in word(),
        asleep in any::<bool>(),
    ) -> Review {
        let moment = |(at, height)| Moment { at, height: Height(height) };
        Review {
            mode,
            window: Seconds(window),
            min_height_delta,
            ask_within: Seconds(ask_within),
            facts: ReviewFacts {
                asked: asked.map(moment),
                unanswered: unanswered.map(moment),
                extension: Seconds(extension),
                held_until,
                word,
                // Only a ratification can turn into a notice.
                asleep: asleep && mode == ReviewMode::Ratify,
            },
        }
    }
}

fn any_later() -> impl Strategy<Value = Later> {
    prop_oneof![
        1 => (0_u64..12).prop_map(|length| Later::Delay(Seconds(length))),
        3 => any_review().prop_map(Later::Refer),
    ]
}

prop_compose! {
    fn any_facts()(
        decided_at in 0_u64..10,
        later in prop::collection::vec(any_later(), 0..4),
        window in 1_u64..30,
        blocked in prop::bool::weighted(0.3),
    ) -> Facts {
        Facts {
            deadline: 10,
            later,
            execution_window: Seconds(window),
            moved: Some(Moved {
                at: decided_at,
                outcome: if blocked { Outcome::Blocked } else { Outcome::Passed },
            }),
            ..Facts::default()
        }
    }
}

/// Returns how far a proposal has progressed, including its current stage.
fn far(facts: &Facts, now: Moment) -> (usize, u8) {
    let found = course(facts, Outcome::Passed, now);
    let rank = match found.status {
        Status::Delayed { .. } | Status::Referred { .. } => 0,
        Status::Passed => 1,
        _ => 2,
    };
    (found.begun.len(), rank)
}

proptest! {
    #![proptest_config(config(1024))]

    /// The closed form agrees with stepping through each second.
    #[test]
    fn computed_stages_agree_with_a_second_by_second_simulation(facts in any_facts(), at in 10_u64..200, height in 0_u64..12) {
        let now = Moment { at, height: Height(height) };
        let decided = facts.moved.unwrap();
        let found = status(&facts, Outcome::Passed, now);
        let expected = lived(&facts, decided, now);
        prop_assert_eq!(found, expected);
    }

    /// As time and blocks pass, a proposal only moves forward, and it ends.
    #[test]
    fn stages_only_move_forward_and_end(facts in any_facts(), steps in prop::collection::vec((0_u64..20, any::<bool>()), 60)) {
        let mut now = Moment { at: 10, height: Height(0) };
        let mut last = far(&facts, now);
        for (time, block) in steps {
            now.at += time;
            now.height.0 += u64::from(block);
            let next = far(&facts, now);
            prop_assert!(next >= last, "{:?} after {:?} at {:?}", next, last, now);
            last = next;
        }
        let end = Moment { at: 10_000, height: Height(100) };
        prop_assert!(status(&facts, Outcome::Passed, end).is_final());
    }

    /// An unanswered or held proposal is never executable before its window ends.
    #[test]
    fn no_window_is_cut_short(facts in any_facts(), at in 10_u64..200, height in 0_u64..12) {
        let now = Moment { at, height: Height(height) };
        if status(&facts, Outcome::Passed, now) == Status::Passed {
            for stage in &facts.later {
                let Later::Refer(review) = stage else { continue };
                let blocked = facts.moved.unwrap().outcome == Outcome::Blocked;
                if escalates(stage) && !blocked {
                    continue;
                }
                match review.facts.word {
                    Some(HouseWord::Yes { .. }) => {}
                    Some(HouseWord::Released { .. }) => prop_assert!(!escalates(stage)),
                    Some(_) => prop_assert!(false, "stopped, and goes on"),
                    None => {
                        prop_assert!(review.by_notice());
                        let end = review.window_end().unwrap();
                        prop_assert!(now.at >= end.at && now.height >= end.height);
                        prop_assert!(review.facts.held_until <= Some(now.at));
                    }
                }
            }
        }
    }
}
