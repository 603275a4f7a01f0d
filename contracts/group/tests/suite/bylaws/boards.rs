//! Special rules, and the limits within which a board or an officer decides.

mod adopting;
mod appeals;
mod frozen;
mod handovers;
mod joint;
pub mod large_club;
mod membership;
mod merging;
mod officers;
mod payments;
mod proposing_with_a_vote;
mod replacing;
mod topics;
mod two_directors;
mod upgrade;

use folkmoot_api::bylaws::Method;
use folkmoot_api::changes::{RuleChange, with_quorum};
use folkmoot_api::special_rules::{
    AppliedRule, OfficeView, SpecialRule, SpecialRules, Topic, YEAR,
};
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ExecuteMsg, ProposeUnder, QueryMsg, Standing};
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, Status};

use super::attempts::{WEEK, elect, remove};
use super::*;
use crate::world::roles::{appoint, release};
use crate::world::{Attempt, DENOM, actions};

/// The name of both the role and its rule.
pub(super) const BOARD: &str = "board";
const MONTH: Seconds = Seconds::days(30);
const DIRECTORS: [u32; 3] = [7, 8, 9];

fn members_rule(name: &str, topics: Vec<Topic>, rule: Rule) -> SpecialRule {
    SpecialRule::for_members(name, topics, Round::new(rule, WEEK))
}

fn consent_round() -> Round {
    Round {
        resolving: Some(Resolving {
            period: WEEK,
            fallback: Fallback::Drop,
        }),
        ..Round::new(Rule::consensus(), WEEK)
    }
}

/// The first rule lets the board pay 500 at a time and 1,000 a month, and admit and remove two people a year.
/// Under the second, a recall takes two thirds.
pub(super) fn board_rules() -> SpecialRules {
    let topics = vec![
        Topic::pay(DENOM, 500, 1_000, MONTH),
        Topic::Admit,
        Topic::Suspend,
        Topic::Expel,
        Topic::Statement,
        Topic::Vacancies,
        Topic::Officers(vec!["treasurer".into()]),
    ];
    let round = Round::new(Rule::majority(), Seconds::days(3));
    SpecialRules::new(vec![
        SpecialRule::for_office(BOARD, BOARD, topics, round).with_people_per_year(2),
        members_rule("recall", vec![Topic::Recall], Rule::two_thirds()),
    ])
}

fn board_role() -> Role {
    Role {
        places: 3,
        term: Some(Seconds::days(730)),
        ..role(BOARD)
    }
}

fn rescind(decision: &Proposal) -> Action {
    Action::Rescind {
        proposal: decision.id,
    }
}

pub(super) fn applied(proposal: &Proposal) -> Option<AppliedRule> {
    proposal.group.ask(&QueryMsg::AppliedRule {
        proposal: proposal.id,
    })
}

#[track_caller]
fn takes_effect(decision: &Proposal) {
    decision.executes();
    assert_eq!(decision.view().failure, None);
    assert_eq!(decision.status(), Status::Executed);
}

#[track_caller]
fn fails(decision: &Proposal, reason: &str) {
    decision.executes();
    assert_eq!(decision.status(), Status::ExecutionFailed);
    let failure = decision.view().failure.unwrap();
    assert!(failure.contains(reason), "{failure}");
}

impl Coop {
    /// Returns nine members, of whom 7 to 9 are the board.
    fn with_board() -> Self {
        Self::new(9, |_| {}).under(board_rules())
    }

    /// Adopts the roles and the rules, and seats the board, all in one decision.
    fn under(self, rules: SpecialRules) -> Self {
        self.group.receives(10_000);
        let change = self.changing(vec![
            RuleChange::replace_special_rules(SpecialRules::default(), rules),
            RuleChange::Role(board_role()),
            RuleChange::Role(role("treasurer")),
        ]);
        let mut actions = vec![change];
        actions.extend(DIRECTORS.map(|seat| appoint(seat, BOARD)));
        self.group
            .decides(&Vec::from_iter(&self.people), "Our rules", actions);
        self
    }

    fn special_rules(&self) -> SpecialRules {
        self.group.ask(&QueryMsg::SpecialRules {})
    }

    fn changing(&self, changes: Vec<RuleChange>) -> Action {
        let version = self.group.charter().version;
        Action::ChangeRules { version, changes }
    }

    pub(super) fn editing(&self, edit: impl FnOnce(&mut SpecialRules)) -> Action {
        let mut rules = self.special_rules();
        edit(&mut rules);
        self.changing(vec![RuleChange::replace_special_rules(
            self.special_rules(),
            rules,
        )])
    }

    fn office(&self) -> OfficeView {
        self.group
            .ask::<Vec<OfficeView>>(&QueryMsg::Offices {})
            .remove(0)
    }

    pub(super) fn tries_under(&self, seat: u32, rule: &str, actions: Vec<Action>) -> Attempt {
        let msg = ProposeUnder::new(spec("A proposal", actions), rule);
        self.member(seat).sends(&self.group, &ExecuteMsg::from(msg))
    }

    #[track_caller]
    fn board_cannot(&self, action: Action, reason: &str) {
        self.tries_under(8, BOARD, vec![action]).refused(reason);
    }

    #[track_caller]
    fn board_passes(&self, actions: Vec<Action>) -> Proposal {
        self.tries_under(8, BOARD, actions).ok();
        let decision = self.group.newest();
        decision.is_voted([self.member(8), self.member(9)], []);
        decision.moves_on().ok();
        decision
    }

    #[track_caller]
    fn board_decides(&self, action: Action) {
        let decision = self.board_passes(vec![action]);
        if let Status::Delayed { until } = decision.status() {
            self.world.advance_to(until);
        }
        takes_effect(&decision);
    }

    /// The first members vote Yes and the next ones No. Returns the status at the deadline.
    #[track_caller]
    fn splits(&self, proposal: &Proposal, yes: usize, no: usize) -> Status {
        let opens_at = self.formalities(proposal).opens_at;
        self.world.advance_to(opens_at.max(self.world.now()));
        proposal.is_voted(&self.people[..yes], &self.people[yes..yes + no]);
        self.world.advance_to(proposal.deadline());
        proposal.status()
    }

    fn bill(&self, amount: u128) -> Action {
        actions::spend(&self.world.account("supplier"), amount)
    }

    fn admission(&self, name: &str) -> Action {
        actions::admit(self.world.cosmos(name).seat())
    }

    fn suspension(&self, seat: u32) -> Action {
        self.seat_change(seat, None, Some(Standing::Observer))
    }
}
