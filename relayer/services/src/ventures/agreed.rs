//! The terms that a group voted on when it founded a joint group on another site. That site can't change them.

use folkmoot_api::charter::{Basis, CharterSpec};
use folkmoot_presets::{Preset, Setting, deciding};
use folkmoot_protocol::site_api::ventures::VentureVotes;
use folkmoot_rules::Seconds;

use super::plan::{INVITER, Plan, PlanKind};
use super::store;
use crate::database::Database;
use crate::error::Error;

pub struct Agreed {
    pub charter: CharterSpec,
    /// In order of their seats.
    pub founders: Vec<Founder>,
    /// Whether this site's group holds the account.
    pub is_holder: bool,
}

pub struct Founder {
    pub is_own: bool,
    /// Whether it is on another site than the joint group.
    pub is_elsewhere: bool,
    /// Its votes, if they are fixed.
    pub weight: u64,
    pub members: u64,
}

impl Agreed {
    /// Returns `None` unless the group was among the founders, and the joint group had books from the start.
    pub async fn of(db: &Database, group: &str, proxy: &str) -> Result<Option<Self>, Error> {
        let mut plans = store::of_group(db, group, 0).await?.into_iter();
        let plan = plans.find(|plan| {
            plan.venture.as_deref() == Some(proxy)
                && plan.kind() == PlanKind::Venture
                && plan.denom.is_some()
        });
        let Some(plan) = plan else {
            return Ok(None);
        };
        let (Some(original), Some(link)) = (&plan.original, plan.link_with(INVITER)) else {
            return Ok(None);
        };
        let site = |number| plan.remote(number).map(|remote| &remote.site);
        // This site stored no size for its own group, but the cap in its terms follows from it.
        let cap = link.terms.max_members;
        let own_members = cap - cap.div_ceil(5);
        let founders = plan
            .partners
            .iter()
            .enumerate()
            .map(|(number, partner)| Founder {
                is_own: number == original.number,
                is_elsewhere: site(number) != site(INVITER),
                weight: partner.weight.unwrap_or(1),
                members: partner
                    .remote
                    .as_ref()
                    .map_or(own_members, |remote| remote.members),
            });
        Ok(Some(Self {
            charter: charter(&plan, None)?,
            founders: founders.collect(),
            is_holder: plan.account_holder == original.number,
        }))
    }
}

/// A group can grow by a quarter. Only its own host counts its members, so more would let that host take over.
pub fn member_cap(members: u64) -> u64 {
    members.saturating_add(members.div_ceil(4)).max(1)
}

pub(super) fn charter(plan: &Plan, max_lead_time: Option<Seconds>) -> Result<CharterSpec, Error> {
    let name = match plan.votes {
        VentureVotes::Equal => "equal-partnership",
        VentureVotes::Members | VentureVotes::Money => "proportional-joint-venture",
    };
    let preset = name
        .parse::<Preset>()
        .map_err(|error| Error::try_later().because(error))?;
    let setting = Setting {
        max_lead_time,
        ..Setting::default()
    };
    let mut charter = preset.charter(&setting);
    for round in charter.procedures.iter_mut().filter_map(deciding) {
        round.period = setting.period(plan.voting_period);
    }
    if plan.votes == VentureVotes::Money {
        charter.weighting.basis = Basis::Fixed;
    }
    Ok(charter)
}
