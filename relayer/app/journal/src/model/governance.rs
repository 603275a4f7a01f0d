//! What the model stores about special rules, offices and founding officers. A contract before 0.4.2 has none of them.

use std::sync::{Arc, LazyLock};

use folkmoot_api::founding::FoundingView;
use folkmoot_api::special_rules::{AppliedRule, OfficeView, SpecialRules};
use folkmoot_rules::{ProposalId, SeatId};

use super::history::Group;
use super::state::Proposal;
use super::state::{Governance, State};
use super::terms;

static EMPTY: LazyLock<Governance> = LazyLock::new(Governance::default);

impl Group {
    fn governance(&self) -> &Governance {
        self.state.governance.as_deref().unwrap_or(&EMPTY)
    }

    /// Returns the special rules in force, which are empty if the group has none.
    pub fn special_rules(&self) -> &SpecialRules {
        &self.governance().special_rules
    }

    /// Returns each special rule that names an office, with the use of its limits.
    pub fn offices(&self) -> &[OfficeView] {
        &self.governance().offices
    }

    /// Returns the rule of a proposal that an office decides, or `None` if the members decide it.
    pub fn office_decision(&self, proposal: ProposalId) -> Option<&AppliedRule> {
        let applied = self.state.proposals.get(&proposal)?.applied_rule()?;
        applied.office.is_some().then_some(applied)
    }

    /// Returns what a new group is still waiting for.
    pub fn founding(&self) -> &FoundingView {
        &self.governance().founding
    }

    /// Whether the group decides nothing yet, because too few of its founding groups or delegates have joined.
    pub fn awaits_voters(&self) -> bool {
        self.founding().absent.is_some()
    }

    /// Whether a place in the role is kept for a founding officer who hasn't been confirmed.
    pub fn is_reserved(&self, role: &str, now: u64) -> bool {
        self.founding().reserved_places(role, now) > 0
    }

    /// Returns the holders of a role at an earlier Unix time. `next_height` is the height of the first decision
    /// that was executed after that time.
    pub fn holders_at(&self, role: &str, at: u64, next_height: u64) -> Vec<SeatId> {
        let mut terms = terms::begun_before(&self.history.terms, role, at, next_height);
        // The journal may lack the start of a current term.
        let roles = self.state.about.roles.iter();
        let current = roles.filter(|view| view.role.name == role);
        for holder in current.flat_map(|view| &view.holders) {
            if holder.since <= at {
                terms.insert(holder.seat, holder.until);
            }
        }
        let holds_over = self.special_rules().holds_over(role);
        terms.retain(|seat, until| {
            let left_at = self.state.seats.get(*seat).and_then(|seat| seat.left_at);
            let is_in_term = until.is_none_or(|until| at < until);
            (is_in_term || holds_over) && left_at.is_none_or(|left_at| at < left_at)
        });
        terms.into_keys().collect()
    }

    /// Whether a seat's term has ended, and it stays in the role until it has a successor.
    pub fn holds_over(&self, role: &str, seat: SeatId, now: u64) -> bool {
        let roles = self.state.about.roles.iter();
        let mut holders = roles
            .filter(|view| view.role.name == role)
            .flat_map(|view| &view.holders);
        self.special_rules().holds_over(role)
            && holders.any(|holder| holder.seat == seat && holder.until.is_some_and(|at| at <= now))
    }
}

impl State {
    /// Adds the special rules to a copy of a group on another site.
    pub fn set_special_rules(&mut self, rules: SpecialRules) {
        Arc::make_mut(self.governance.get_or_insert_default()).special_rules = rules;
    }
}

impl Proposal {
    /// Returns `None` if only the proposal's procedure applies. `is_outdated` is false once its status is final.
    pub fn applied_rule(&self) -> Option<&AppliedRule> {
        self.rule.as_deref()
    }
}
