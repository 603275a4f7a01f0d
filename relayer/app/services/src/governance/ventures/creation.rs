//! Creates the venture of a plan that every partner has answered.

use std::sync::Arc;

use folkmoot_api::charter::Stage;
use folkmoot_api::joint_books::{BooksTerms, ShareRequest};
use folkmoot_api::msg::{InstantiateMsg, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_founding::{Awaited, Founding};
use folkmoot_journal::{Group, Model};
use folkmoot_rules::Seconds;

use super::host::Host;
use super::pairing::site::{explain, links_of};
use super::voting_time;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{Privacy, Profile};
use crate::governance::founding::sponsored;
use crate::links::ventures::agreed::charter;
use crate::links::ventures::plan::{Plan, PlanKind};
use crate::links::ventures::store;

/// The time to make the proposal, in addition to the time that the slowest partner's rules need to decide it.
const TIME_TO_PROPOSE: Seconds = Seconds::days(21);
const MAX_TIME_TO_AGREE: Seconds = Seconds::days(360);

/// A partner as its seat needs it, whichever site it is on.
pub(super) struct Member<'a> {
    pub name: &'a str,
    address: &'a str,
    pub lead_time: Seconds,
    time_to_decide: Seconds,
    /// The time to relay votes from its own partners.
    relaying: Seconds,
    weight: Option<u64>,
}

impl<'a> Member<'a> {
    pub(super) fn of(plan: &'a Plan, chain: &'a Model, number: usize) -> Option<Self> {
        let (lead_time, time_to_decide, relaying) = match plan.link_with(number) {
            Some(link) => (
                link.terms.period,
                link.time_to_decide,
                voting_time::relaying_within(link.terms.period),
            ),
            None => {
                let group = plan.group_of(chain, number)?;
                (
                    lead_time(group),
                    time_to_decide(group),
                    voting_time::relaying(chain, group),
                )
            }
        };
        Some(Self {
            name: plan.name_of(chain, number),
            address: plan.address_of(number)?,
            lead_time,
            time_to_decide,
            relaying,
            weight: plan.partners.get(number)?.weight,
        })
    }

    pub(super) fn seat(&self) -> SeatSpec {
        SeatSpec {
            name: self.name.to_owned(),
            holder: Holder::Group {
                address: self.address.to_owned(),
                lead_time: self.lead_time,
            },
            standing: Standing::Core,
            weight: self.weight,
        }
    }
}

/// Creates the proxy of each partner that has answered from another site.
pub(super) async fn ensure_proxies(cx: Context<'_>, plan: &mut Plan) -> Result<(), Error> {
    if plan.has_proxies() {
        return Ok(());
    }
    let before = plan.clone();
    for number in 0..before.partners.len() {
        if let Some(link) = before.link_with(number) {
            let created = links_of(cx)?.create(&link.terms, link.salt.as_bytes());
            created.await.map_err(explain)?;
            plan.mark_ready(number);
        }
    }
    store::save(cx.db, Some(&before), plan).await
}

/// Returns the address that the plan's venture will have, whoever its partners turn out to be.
pub(super) async fn future_address<H: Host>(
    cx: Context<'_>,
    host: &H,
    plan: &Plan,
) -> Result<String, H::Error> {
    Ok(address_of(&founding(cx, host, plan, &[]).await?)?)
}

async fn founding<H: Host>(
    cx: Context<'_>,
    host: &H,
    plan: &Plan,
    members: &[Member<'_>],
) -> Result<Founding, H::Error> {
    let group = instantiation(plan, members)?;
    Ok(Founding {
        // The address must be the same whichever request creates the venture.
        salt: plan.id.clone(),
        ..sponsored(cx, host.sponsor().await?, group)
    })
}

fn address_of(founding: &Founding) -> Result<String, Error> {
    let address = founding.address();
    address.map_err(|error| Error::conflict("refused").because(error))
}

/// Returns a model that has the plan's venture. If the creation fails, the next call tries again.
pub(super) async fn ensure_venture<H: Host>(
    cx: Context<'_>,
    host: &H,
    plan: &mut Plan,
) -> Result<Arc<Model>, H::Error> {
    let is_elsewhere = plan.original.is_some();
    if plan.kind() != PlanKind::Venture || is_elsewhere || plan.venture_in(cx.chain).is_some() {
        return Ok(Arc::clone(cx.chain));
    }
    ensure_proxies(cx, plan).await?;
    let before = plan.clone();
    let members = (0..before.partners.len()).map(|number| Member::of(&before, cx.chain, number));
    let members = members
        .collect::<Option<Vec<_>>>()
        .ok_or_else(Error::try_later)?;
    let mut founding = founding(cx, host, &before, &members).await?;
    let address = address_of(&founding)?;
    // The address depends on the contract's code, so an upgrade since a remote partner's answer changes it.
    let mut links = (0..members.len()).filter_map(|number| before.link_with(number));
    if links.any(|link| link.terms.upper.group != address) {
        plan.cancelled_at = Some(cx.now());
        store::save(cx.db, Some(&before), plan).await?;
        return Err(Error::conflict("plan-ended").into());
    }
    if plan.venture.as_ref() != Some(&address) {
        let slowest = members.iter().map(|member| member.time_to_decide).max();
        let time = TIME_TO_PROPOSE.saturating_add(slowest.unwrap_or(Seconds::ZERO));
        plan.deadline = time.min(MAX_TIME_TO_AGREE).after(cx.now());
        plan.venture = Some(address.clone());
        store::save(cx.db, Some(&before), plan).await?;
    }
    store_profile(cx, plan, address).await?;
    founding.awaits = books_terms(plan).map(|terms| Awaited::Partners {
        terms,
        agree_by: plan.deadline,
    });
    host.found(&founding).await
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

fn instantiation(plan: &Plan, members: &[Member<'_>]) -> Result<InstantiateMsg, Error> {
    let lead_time = members.iter().map(|member| member.lead_time).max();
    let relaying = members.iter().map(|member| member.relaying).max();
    let mut charter = charter(plan, lead_time, relaying.unwrap_or(Seconds::ZERO))?;
    if plan.denom.is_some() {
        // The books are shared out, so the heir gets only stray coins.
        charter.heir = plan.address_of(plan.account_holder).map(str::to_owned);
    }
    Ok(InstantiateMsg {
        name: plan.name.clone(),
        charter,
        seats: members.iter().map(Member::seat).collect(),
        founded: false,
    })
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
pub(super) fn time_to_decide(group: &Group) -> Seconds {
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
