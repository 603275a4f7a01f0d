//! The parts of a plan in which one group will oversee the other.
//!
//! The oversight group votes first. The team's one decision then completes the link, adds the reviews to its rules and
//! admits the funders, so its rules never promise a review that nobody has agreed to.

use cosmwasm_std::Coin;
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::changes::apply_rules;
use folkmoot_api::charter::{Allowance, Refer, Stage};
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::{HouseView, LinkState, SeatSpec, SeatView, Standing};
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::changes::charter_action;
use folkmoot_protocol::site_api::ventures::PartnerState;
use folkmoot_rules::{ReviewMode, Seconds};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::has_partners;
use crate::base::register::Reference;
use crate::books;
use crate::links::overseers::{ReviewState, review_state, state_as_team};
use crate::links::oversight_rules::{
    SMALL_PAYMENTS, add_review, allow_small_payments, names_overseer, response_time, rules_to_amend,
};
use crate::links::ventures::plan::{INVITER, Plan};

/// The most funders that the team's decision can admit, besides making the link and changing the rules.
const MAX_FUNDERS: usize = MAX_ACTIONS - 2;

/// The two groups of a plan, once both are known. One of them can be on another site.
#[derive(Clone, Copy)]
pub struct Sides<'m> {
    pub(super) team: Side<'m>,
    pub(super) overseer: Side<'m>,
    /// The response time in the terms of a link between two sites.
    agreed_time: Option<Seconds>,
}

#[derive(Clone, Copy)]
pub(super) struct Side<'m> {
    pub name: &'m str,
    address: &'m str,
    /// `None` on another site.
    group: Option<&'m Group>,
    /// Whether another site reports that its group has agreed.
    has_agreed: bool,
}

impl<'m> Side<'m> {
    fn of(plan: &'m Plan, chain: &'m Model, number: usize) -> Option<Self> {
        let remote = plan.remote(number);
        Some(Self {
            name: plan.name_of(chain, number),
            address: plan.address_of(number)?,
            group: match remote {
                Some(_) => None,
                None => Some(plan.group_of(chain, number)?),
            },
            has_agreed: remote.is_some_and(|remote| remote.state == PartnerState::Agreed),
        })
    }
}

impl<'m> Sides<'m> {
    /// Returns `None` for a joint venture, and until the link has been answered.
    pub fn of(plan: &'m Plan, chain: &'m Model) -> Option<Self> {
        let oversight = plan.oversight?;
        let link = (plan.link_with(oversight.team)).or(plan.link_with(oversight.overseer()));
        Some(Self {
            team: Side::of(plan, chain, oversight.team)?,
            overseer: Side::of(plan, chain, oversight.overseer())?,
            agreed_time: link.map(|link| link.terms.period),
        })
    }

    /// Returns the team's request for oversight, if the team is on this site.
    fn asked(self) -> Option<&'m HouseView> {
        let mut links = self.team.group?.state.about.houses.iter();
        links.find(|link| link.group == self.overseer.address)
    }

    /// Returns the oversight group's offer, if that group is on this site.
    fn offered(self) -> Option<&'m HouseView> {
        let mut links = self.overseer.group?.state.about.reviewed.iter();
        links.find(|link| link.group == self.team.address)
    }

    pub fn state(self) -> Option<ReviewState> {
        if let Some((team, link)) = self.team.group.zip(self.asked()) {
            return Some(state_as_team(team, link));
        }
        match self.offered() {
            Some(link) if self.team.group.is_none() && link.state == LinkState::Linked => {
                Some(if self.team.has_agreed {
                    ReviewState::Running
                } else {
                    ReviewState::NotInRules
                })
            }
            Some(_) => Some(ReviewState::AwaitsTeam),
            None => self.overseer.has_agreed.then_some(ReviewState::AwaitsTeam),
        }
    }

    pub(super) fn has_reviews(self) -> bool {
        self.team.group.is_some_and(|team| {
            names_overseer(&team.state.about.charter.charter, self.overseer.address)
        })
    }

    /// Both groups must name the same time, so an offer that one of them has made comes first.
    pub(super) fn response_time(self) -> Seconds {
        let offered = self.offered().or(self.asked());
        let time = self.agreed_time.or(offered.map(|link| link.response_time));
        let time = time.or_else(|| self.overseer.group.map(response_time));
        time.unwrap_or(Seconds::ZERO)
    }

    /// Returns the allowances that the team's rules have already, apart from one that the plan sets.
    pub(super) fn allowances(self, plan: &Plan) -> Vec<&'m Allowance> {
        let team = self.team.group.into_iter();
        let roles = team.flat_map(|team| &team.state.about.charter.charter.roles);
        let others =
            roles.filter(|role| role.name != SMALL_PAYMENTS || plan.small_payments.is_none());
        others.filter_map(|role| role.allowance.as_ref()).collect()
    }

    pub(super) fn offer(self) -> Action {
        Action::BecomeHouse {
            group: self.team.address.to_owned(),
            response_time: self.response_time(),
        }
    }

    pub(super) fn appointment(self) -> Action {
        Action::AppointHouse {
            group: self.overseer.address.to_owned(),
            response_time: self.response_time(),
        }
    }

    /// Returns the change that sends every payment for review. It asks for no minimum number of blocks, so a review
    /// ends on the date that members see.
    pub(super) fn rule_change(
        self,
        period: Seconds,
        small_payments: Option<&Coin>,
    ) -> Option<Action> {
        let team = self.team.group?;
        let review = Stage::Refer(Refer {
            house: self.overseer.address.to_owned(),
            mode: ReviewMode::Optimistic,
            window: period.max(self.response_time()),
            min_height_delta: 0,
        });
        let about = &team.state.about;
        let mut charter = rules_to_amend(team);
        add_review(&mut charter, ActionKind::Spend, "payments", &review);
        if let Some(total) = small_payments {
            allow_small_payments(&mut charter, total);
        }
        Some(charter_action(&about.group, &about.charter, charter))
    }

    /// Whether an action of the team leaves the oversight group named in its rules, which didn't name it before.
    pub(super) fn adds_reviews(self, action: &Action) -> bool {
        let overseer = self.overseer.address;
        let (Action::AmendCharter { version, .. } | Action::ChangeRules { version, .. }) = action
        else {
            return false;
        };
        let team = self.team.group;
        let before = team.and_then(|team| team.state.about.charter_of(*version));
        let before = before.filter(|before| !names_overseer(before, overseer));
        before.is_some_and(|before| match action {
            Action::AmendCharter { charter, .. } => names_overseer(charter, overseer),
            Action::ChangeRules { changes, .. } => {
                apply_rules(before, changes).is_ok_and(|after| names_overseer(&after, overseer))
            }
            _ => false,
        })
    }

    /// Whether the team's one decision can admit all the funders. A joint group admits no people, and the people who have
    /// seats in a federation aren't its funders.
    pub(super) fn can_admit_funders(self) -> bool {
        let both = self.team.group.zip(self.overseer.group);
        both.is_some_and(|(team, overseer)| {
            overseer.state.seats.held_count() <= MAX_FUNDERS
                && !has_partners(team)
                && !has_partners(overseer)
                && !overseer.is_federation()
        })
    }

    /// Gives each funder an observer's seat in the team, with the keys that they already use. The names come from the
    /// funders' register, so call this only after the funders have agreed. A public team would put a name on the chain, so
    /// it gets no private ones.
    pub(super) async fn admissions(self, cx: Context<'_>) -> Result<Vec<Action>, Error> {
        let both = self.team.group.zip(self.overseer.group);
        let Some((team, overseer)) = both.filter(|_| self.can_admit_funders()) else {
            return Ok(Vec::new());
        };
        let register = cx.registers.load(cx.db, overseer.address()).await?;
        let is_newcomer = |seat: &&SeatView| {
            let keys = seat.holder.keys();
            !seat.holder.is_group()
                && !overseer.is_frozen(seat.seat, cx.now())
                && keys.iter().all(|key| team.state.seats.of(key).is_none())
        };
        let funders = overseer.state.seats.held().filter(is_newcomer);
        let publishes_names = !cx.profile(team).privacy.hides_names();
        let name_of = |funder: &SeatView| {
            let name = register.name_of(funder);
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
    if seats.all(|seat| seat.holder.is_group()) {
        return Err(Error::conflict("oversight-needs-people"));
    }
    Ok(())
}

/// Checks that a group could take the side of a plan that its link offers.
pub(super) fn check_answer(cx: Context<'_>, plan: &Plan, group: &Group) -> Result<(), Error> {
    let Some(oversight) = plan.oversight else {
        return Ok(());
    };
    if let Some(total) = &plan.small_payments
        && !oversight.is_asked_by_team()
        && books::denom(cx, group).as_ref() != Some(&total.denom)
    {
        return Err(Error::conflict("oversight-other-currency"));
    }
    let Some(inviter) = plan.group_of(cx.chain, INVITER) else {
        return if oversight.is_asked_by_team() {
            check_overseer(group)
        } else {
            Ok(())
        };
    };
    let (team, overseer) = if oversight.is_asked_by_team() {
        (inviter, group)
    } else {
        (group, inviter)
    };
    check_overseer(overseer)?;
    match review_state(team, overseer) {
        Some(ReviewState::Running) => Err(Error::conflict("oversight-running")),
        _ => Ok(()),
    }
}
