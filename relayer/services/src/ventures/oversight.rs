//! The parts of a plan in which one group will oversee the other.
//!
//! The oversight group votes first. The team's one decision then completes the link, adds the reviews to its rules and
//! admits the funders, so its rules never promise a review that nobody has agreed to.

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::changes::apply_rules;
use folkmoot_api::charter::{Refer, Stage};
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::{SeatSpec, SeatView, Standing};
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::changes::charter_action;
use folkmoot_rules::{ReviewMode, Seconds};
use folkmoot_words::say;

use super::plan::Plan;
use crate::context::Context;
use crate::error::Error;
use crate::membership::has_partners;
use crate::oversight::{
    ReviewState, add_review, names_overseer, response_time, review_state, rules_to_amend,
};
use crate::register::Reference;

/// The most funders that the team's decision can admit, besides making the link and changing the rules.
const MAX_FUNDERS: usize = MAX_ACTIONS - 2;

/// The two groups of a plan, once both are known.
#[derive(Clone, Copy)]
pub struct Sides<'m> {
    pub team: &'m Group,
    pub overseer: &'m Group,
}

impl<'m> Sides<'m> {
    /// Returns `None` for a joint venture, and until the link has been answered.
    pub fn of(plan: &Plan, chain: &'m Model) -> Option<Self> {
        let oversight = plan.oversight?;
        Some(Self {
            team: plan.group_of(chain, oversight.team)?,
            overseer: plan.group_of(chain, oversight.overseer())?,
        })
    }

    pub fn state(self) -> Option<ReviewState> {
        review_state(self.team, self.overseer)
    }

    /// Both groups must name the same time, so an offer that one of them has made comes first.
    pub(super) fn response_time(self) -> Seconds {
        let mut asked = self.team.state.about.houses.iter();
        let mut offered = self.overseer.state.about.reviewed.iter();
        let link = offered
            .find(|link| link.group == self.team.address())
            .or_else(|| asked.find(|link| link.group == self.overseer.address()));
        link.map_or_else(|| response_time(self.overseer), |link| link.response_time)
    }

    pub(super) fn offer(self) -> Action {
        Action::BecomeHouse {
            group: self.team.address().to_owned(),
            response_time: self.response_time(),
        }
    }

    pub(super) fn appointment(self) -> Action {
        Action::AppointHouse {
            group: self.overseer.address().to_owned(),
            response_time: self.response_time(),
        }
    }

    /// Returns the change that sends every payment for review. It asks for no minimum number of blocks, so a review
    /// ends on the date that members see.
    pub(super) fn rule_change(self, period: Seconds) -> Action {
        let review = Stage::Refer(Refer {
            house: self.overseer.address().to_owned(),
            mode: ReviewMode::Optimistic,
            window: period.max(self.response_time()),
            min_height_delta: 0,
        });
        let about = &self.team.state.about;
        let mut charter = rules_to_amend(self.team);
        add_review(&mut charter, ActionKind::Spend, "payments", &review);
        charter_action(&about.group, &about.charter, charter)
    }

    /// Whether an action of the team leaves the oversight group named in its rules, which didn't name it before.
    pub(super) fn adds_reviews(self, action: &Action) -> bool {
        let overseer = self.overseer.address();
        let (Action::AmendCharter { version, .. } | Action::ChangeRules { version, .. }) = action
        else {
            return false;
        };
        let before = self.team.state.about.charter_of(*version);
        let before = before.filter(|before| !names_overseer(before, overseer));
        before.is_some_and(|before| match action {
            Action::AmendCharter { charter, .. } => names_overseer(charter, overseer),
            Action::ChangeRules { changes, .. } => {
                apply_rules(before, changes).is_ok_and(|after| names_overseer(&after, overseer))
            }
            _ => false,
        })
    }

    /// Whether the team's one decision can admit all the funders. A joint group admits no people.
    pub(super) fn can_admit_funders(self) -> bool {
        self.overseer.state.seats.held_count() <= MAX_FUNDERS && !has_partners(self.team)
    }

    /// Gives each funder an observer's seat in the team, with the keys that they already use. The names come from the
    /// funders' register, so call this only after the funders have agreed. A public team would put a name on the chain, so
    /// it gets no private ones.
    pub(super) async fn admissions(self, cx: Context<'_>) -> Result<Vec<Action>, Error> {
        if !self.can_admit_funders() {
            return Ok(Vec::new());
        }
        let register = cx.registers.load(cx.db, self.overseer.address()).await?;
        let is_newcomer = |seat: &&SeatView| {
            let keys = seat.holder.keys();
            !seat.holder.is_group()
                && !self.overseer.is_frozen(seat.seat, cx.now())
                && keys
                    .iter()
                    .all(|key| self.team.state.seats.of(key).is_none())
        };
        let funders = self.overseer.state.seats.held().filter(is_newcomer);
        let publishes_names = !cx.profile(self.team).privacy.hides_names();
        let name_of = |funder: &SeatView| {
            let name = register.name(&funder.name);
            let is_private = Reference::parse(&funder.name).is_some();
            if name.is_empty() || (is_private && publishes_names) {
                let unnamed = say!(cx.words, "oversight-unnamed-funder");
                return format!("{unnamed} {}", funder.seat);
            }
            name.to_owned()
        };
        let actions = funders.map(|funder| Action::AdmitSeat {
            seat: SeatSpec {
                name: name_of(funder),
                holder: funder.holder.clone(),
                standing: Standing::Observer,
                weight: None,
            },
        });
        Ok(actions.collect())
    }
}

/// Concerns and vetoes need members with seats of their own.
pub(super) fn check_overseer(group: &Group) -> Result<(), Error> {
    let mut seats = group.state.seats.held();
    match seats.any(|seat| !seat.holder.is_group()) {
        true => Ok(()),
        false => Err(Error::conflict("oversight-needs-people")),
    }
}

/// Checks that a group could take the side of a plan that its link offers.
pub(super) fn check_answer(chain: &Model, plan: &Plan, group: &Group) -> Result<(), Error> {
    let (Some(oversight), Some(inviter)) = (plan.oversight, chain.group(plan.inviter())) else {
        return Ok(());
    };
    let (team, overseer) = match oversight.is_asked_by_team() {
        true => (inviter, group),
        false => (group, inviter),
    };
    check_overseer(overseer)?;
    match review_state(team, overseer) {
        Some(ReviewState::Running) => Err(Error::conflict("oversight-running")),
        _ => Ok(()),
    }
}
