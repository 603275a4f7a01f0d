//! Two decisions that were written on the same special rules.

use folkmoot_api::special_rules::Calling;

use super::*;

type Edit = fn(&mut SpecialRules);

fn raise_limit(all: &mut SpecialRules) {
    all.rules[0].topics[0] = Topic::pay(DENOM, 800, 3_000, MONTH);
}

fn cap_quorum(all: &mut SpecialRules) {
    all.quorum_cap = Some(40);
}

fn calling(all: &mut SpecialRules) -> &mut Calling {
    all.calling.get_or_insert_default()
}

fn add_rule(all: &mut SpecialRules, name: &str, topic: Topic) {
    all.rules
        .push(members_rule(name, vec![topic], Rule::two_thirds()));
}

fn set_recall_quorum(all: &mut SpecialRules, numerator: u64, denominator: u64) {
    let round = &mut all.rules[1].round;
    round.rule = with_quorum(round.rule, Ratio::new(numerator, denominator).ok());
}

/// Passes both changes, executes the first, and returns the second.
fn second_after_first(coop: &Coop, edits: [Edit; 2]) -> Proposal {
    let everybody = Vec::from_iter(&coop.people);
    let pass = |edit| {
        coop.group
            .passes(&everybody, "A change", vec![coop.editing(edit)])
    };
    let [first, second] = edits.map(pass);
    takes_effect(&first);
    second
}

#[test]
fn changes_to_different_settings_both_take_effect_in_either_order() {
    let pairs: [[Edit; 2]; 8] = [
        [raise_limit, cap_quorum],
        [raise_limit, |all| all.rules[0].people_per_year = 5],
        [raise_limit, |all| all.rules[0].topics.truncate(5)],
        [
            |all| drop(all.rules.remove(0)),
            |all| add_rule(all, "Joining", Topic::Admit),
        ],
        [
            |all| add_rule(all, "Expelling", Topic::Expel),
            |all| add_rule(all, "Joining", Topic::Admit),
        ],
        [
            |all| set_recall_quorum(all, 1, 3),
            |all| all.rules[1].round.period = MONTH,
        ],
        [
            |all| all.holdover.push(BOARD.into()),
            |all| all.holdover.push("treasurer".into()),
        ],
        [
            |all| calling(all).notice = WEEK.0,
            |all| calling(all).demand_members = Some(3),
        ],
    ];
    for [one, other] in pairs {
        for edits in [[one, other], [other, one]] {
            let coop = Coop::with_board();
            takes_effect(&second_after_first(&coop, edits));
            let mut expected = board_rules();
            for edit in edits {
                edit(&mut expected);
            }
            assert_eq!(coop.special_rules(), expected);
        }
    }
}

#[test]
fn two_changes_are_never_combined_into_a_value_that_nobody_voted_for() {
    let pairs: [[Edit; 2]; 5] = [
        [cap_quorum, |all| all.quorum_cap = Some(50)],
        [raise_limit, |all| {
            all.rules[0].topics[0] = Topic::pay(DENOM, 500, 1_000, WEEK)
        }],
        [raise_limit, |all| drop(all.rules.remove(0))],
        [raise_limit, |all| {
            all.rules[0].office = Some("treasurer".into());
            all.rules[0].topics.truncate(1);
        }],
        [
            |all| set_recall_quorum(all, 1, 3),
            |all| set_recall_quorum(all, 2, 3),
        ],
    ];
    for [one, other] in pairs {
        for edits in [[one, other], [other, one]] {
            let coop = Coop::with_board();
            let second = second_after_first(&coop, edits);
            let before = coop.special_rules();
            fails(&second, "another decision");
            assert_eq!(coop.special_rules(), before);
        }
    }
}

#[test]
fn the_combined_rules_must_be_valid() {
    let edits: [Edit; 2] = [
        |all| add_rule(all, "Joining", Topic::Admit),
        |all| add_rule(all, "Admitting", Topic::Admit),
    ];
    fails(
        &second_after_first(&Coop::with_board(), edits),
        "repeats a topic",
    );
}
