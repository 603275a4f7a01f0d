//! Creates the venture of a plan that every partner has answered.

use std::sync::Arc;

use folkmoot_api::charter::{Basis, CharterSpec, Stage};
use folkmoot_api::joint_books::{BooksTerms, ShareRequest};
use folkmoot_api::msg::{InstantiateMsg, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::{Group, Model};
use folkmoot_presets::{Preset, Setting, deciding};
use folkmoot_protocol::site_api::ventures::VentureVotes;
use folkmoot_rules::Seconds;

use super::host::Host;
use super::plan::{Plan, PlanKind};
use super::store;
use crate::context::Context;
use crate::error::Error;
use crate::founding::Planned;
use crate::register::{Privacy, Profile};

/// The time to make the proposal, in addition to the time that the slowest partner's rules need to decide it.
const TIME_TO_PROPOSE: Seconds = Seconds::days(21);
const MAX_TIME_TO_AGREE: Seconds = Seconds::days(360);

/// Returns a model that has the plan's venture. If the creation fails, the next call tries again.
pub(super) async fn ensure_venture<H: Host>(
    cx: Context<'_>,
    host: &H,
    plan: &mut Plan,
) -> Result<Arc<Model>, H::Error> {
    if plan.kind() != PlanKind::Venture || plan.venture_in(cx.chain).is_some() {
        return Ok(Arc::clone(cx.chain));
    }
    let groups = (0..plan.partners.len()).map(|number| plan.group_of(cx.chain, number));
    let groups = groups
        .collect::<Option<Vec<_>>>()
        .ok_or_else(Error::try_later)?;
    let sponsor = host.sponsor().await?;
    let mut planned = Planned::new(
        cx,
        sponsor,
        &plan.id,
        instantiation(plan, &groups)?,
        Profile::default(),
    )?;
    // The address must be the same whichever member's request creates the venture.
    planned.founding.salt.clone_from(&plan.id);
    let address = planned.address()?;
    if plan.venture.as_ref() != Some(&address) {
        let before = plan.clone();
        let slowest = groups.iter().map(|group| time_to_decide(group)).max();
        let time = TIME_TO_PROPOSE.saturating_add(slowest.unwrap_or(Seconds::ZERO));
        plan.deadline = time.min(MAX_TIME_TO_AGREE).after(cx.now());
        plan.venture = Some(address.clone());
        store::save(cx.db, Some(&before), plan).await?;
    }
    store_profile(cx, plan, address).await?;
    host.found_venture(&planned.founding, books_terms(plan), plan.deadline)
        .await
}

/// Call this before creating the venture, so that a private one is never shown as public. Its seats keep their
/// names on the chain, because groups' names are public.
async fn store_profile(cx: Context<'_>, plan: &Plan, group: String) -> Result<(), sqlx::Error> {
    let currency = plan
        .denom
        .as_deref()
        .and_then(folkmoot_api::books::currency);
    let profile = Profile {
        group,
        privacy: if plan.is_public {
            Privacy::Public
        } else {
            Privacy::Members
        },
        currency: currency.unwrap_or_default().to_owned(),
        ..Profile::default()
    };
    let mut transaction = cx.db.begin_write().await?;
    profile.create(transaction.connection()).await?;
    transaction.commit().await?;
    cx.registers.refresh(cx.db).await
}

fn instantiation(plan: &Plan, groups: &[&Group]) -> Result<InstantiateMsg, Error> {
    let mut charter = charter(plan, groups.iter().map(|group| lead_time(group)).max())?;
    if plan.denom.is_some() {
        // The books are shared out, so the heir gets only stray coins.
        charter.heir = plan.address_of(plan.account_holder).map(str::to_owned);
    }
    let seats = groups.iter().zip(&plan.partners);
    Ok(InstantiateMsg {
        name: plan.name.clone(),
        charter,
        seats: seats
            .map(|(group, partner)| seat_for(group, partner.weight))
            .collect(),
        founded: false,
    })
}

fn charter(plan: &Plan, max_lead_time: Option<Seconds>) -> Result<CharterSpec, Error> {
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

pub(super) fn seat_for(group: &Group, weight: Option<u64>) -> SeatSpec {
    SeatSpec {
        name: group.name().to_owned(),
        holder: Holder::Group {
            address: group.address().to_owned(),
            lead_time: lead_time(group),
        },
        standing: Standing::Core,
        weight,
    }
}

/// Returns the time that a group needs to vote on a joint decision, rounded up to whole days.
pub(super) fn lead_time(group: &Group) -> Seconds {
    Seconds(
        group
            .state
            .about
            .group
            .lead_time
            .0
            .next_multiple_of(Seconds::days(1).0),
    )
}

/// Returns an upper bound for a decision that combines any of a group's procedures.
fn time_to_decide(group: &Group) -> Seconds {
    let procedures = &group.state.about.charter.charter.procedures;
    let mut vote = Seconds::ZERO;
    let mut later = Seconds::ZERO;
    for stage in procedures.iter().flat_map(|procedure| &procedure.stages) {
        match stage {
            Stage::Decide(round) => vote = vote.max(round.longest(1)),
            Stage::Delay { duration } => later = later.saturating_add(*duration),
            Stage::Refer(review) => later = later.saturating_add(review.window),
        }
    }
    let bylaws = group.bylaws().and_then(|view| view.bylaws.as_ref());
    let formalities = bylaws.map_or(Seconds::ZERO, |bylaws| {
        bylaws.notice.saturating_add(bylaws.counting)
    });
    vote.saturating_add(later).saturating_add(formalities)
}

fn books_terms(plan: &Plan) -> Option<BooksTerms> {
    let paying = plan
        .partners
        .iter()
        .filter(|partner| !partner.share.is_zero());
    let shares = paying.filter_map(|partner| {
        Some(ShareRequest::new(
            partner.group.as_deref()?,
            partner.share.u128(),
        ))
    });
    Some(BooksTerms::new(
        plan.denom.as_deref()?,
        plan.address_of(plan.account_holder)?,
        shares.collect(),
    ))
}
