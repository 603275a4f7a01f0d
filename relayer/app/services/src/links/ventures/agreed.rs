//! The terms that a group voted on when it founded a joint group on another site. That site can't change them.

use folkmoot_api::charter::{Basis, CharterSpec};
use folkmoot_presets::{Preset, Setting, deciding};
use folkmoot_protocol::site_api::ventures::VentureVotes;
use folkmoot_rules::Seconds;

use super::plan::{Plan, PlanKind};
use super::store;
use crate::base::database::Database;
use crate::base::error::Error;

/// Whether a group was to hold the account of the joint group behind a proxy.
pub(crate) async fn is_holder(db: &Database, group: &str, proxy: &str) -> Result<bool, Error> {
    let plans = store::of_group(db, group, 0).await?;
    Ok(plans.iter().any(|plan| {
        let own = plan.original.as_ref().map(|original| original.number);
        plan.venture.as_deref() == Some(proxy)
            && plan.kind() == PlanKind::Venture
            && plan.denom.is_some()
            && own == Some(plan.account_holder)
    }))
}

/// A group can grow by a quarter. Only its own host counts its members, so more would let that host take over.
pub(crate) fn member_cap(members: u64) -> u64 {
    members.saturating_add(members.div_ceil(4)).max(1)
}

/// `relaying` is the time that partners which are joint groups themselves need for their own levels.
pub(crate) fn charter(
    plan: &Plan,
    max_lead_time: Option<Seconds>,
    relaying: Seconds,
) -> Result<CharterSpec, Error> {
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
        round.period = setting.period(plan.voting_period.saturating_add(relaying));
    }
    if plan.votes == VentureVotes::Money {
        charter.weighting.basis = Basis::Fixed;
    }
    Ok(charter)
}
