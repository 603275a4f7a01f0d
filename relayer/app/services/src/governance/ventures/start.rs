//! Checks the terms of a new plan, and stores it.

use std::ops::RangeInclusive;

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::charter::{Basis, Procedure};
use folkmoot_api::limits::{MAX_NAME, MAX_WEIGHT, RELAY_TIME};
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::{
    NewOversight, NewPartner, NewVenture, OversightSide, SharingTerms, VentureVotes,
};
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_words::Words;

use super::host::Host;
use super::links::{check_ready, issue};
use super::names::name_fault;
use super::oversight::check_overseer;
use super::voting_time;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::has_partners;
use crate::base::permissions::Operation;
use crate::base::register::Privacy;
use crate::base::secret::{id_of, random_token};
use crate::books;
use crate::governance::federation::coops;
use crate::links::oversight_rules::response_time;
use crate::links::status::spans_sites;
use crate::links::ventures::plan::{
    Dues, FederationTerms, INVITER, Issued, MAX_INVITED, Oversight, Partner, Plan,
};
use crate::links::ventures::store;

pub const MAX_VOTING_DAYS: u32 = 90;
const USUAL_VOTING_DAYS: u32 = 7;
pub const REVIEW_DAYS: RangeInclusive<u32> = 7..=90;
const USUAL_REVIEW_DAYS: u32 = 14;
/// The host pays for each venture, so a group can make only this many plans within [`QUOTA_PERIOD`].
const MAX_PLANS: usize = 20;
const QUOTA_PERIOD: Seconds = Seconds::days(30);
const TIME_TO_ANSWER: Seconds = Seconds::days(90);
/// In an admission and in oversight, the groups vote one after the other. A joint group may vote more than once.
const TIME_TO_ADMIT: Seconds = Seconds::days(180);

/// Plans a venture of `group` and the invited partners. Repeating a call with the same `key` makes no second plan.
pub async fn start<H: Host>(
    cx: Context<'_>,
    host: &H,
    group: &Group,
    terms: NewVenture,
    key: Option<&str>,
) -> Result<Issued, H::Error> {
    cx.require(group, Operation::PlanVenture)?;
    if group.budget().is_some() {
        return Err(Error::conflict("plan-committee").into());
    }
    let days = terms.voting_days.unwrap_or(USUAL_VOTING_DAYS);
    check_range("the number of days to vote", days, 1, MAX_VOTING_DAYS)?;
    check_range(
        "the number of invited partners",
        terms.partners.len(),
        1,
        MAX_INVITED,
    )?;
    check_range(
        "the account holder's number",
        terms.account_holder,
        0,
        terms.partners.len(),
    )?;
    check_name(&terms.name)?;
    let mut plan = Plan {
        name: terms.name.trim().to_owned(),
        votes: terms.votes,
        account_holder: terms.account_holder,
        voting_period: Seconds::days(days).saturating_add(RELAY_TIME),
        is_public: terms.public,
        sharing: terms.sharing,
        ..new_plan(cx, group, terms.share, terms.partners, key)?
    };
    if let Some(sharing) = plan.sharing {
        let what = "the limit in the currency's smallest unit";
        check_range(what, sharing.limit.u128(), 0, MAX_WEIGHT.into())?;
        if plan.denom.is_none() || !host.lets_ventures_share() {
            return Err(Error::conflict("plan-cannot-share").into());
        }
    }
    if plan.votes == VentureVotes::Money {
        weigh_by_shares(cx.words, &mut plan)?;
    }
    // Find out now if the site creates no groups, and not after the partners have answered.
    host.sponsor().await?;
    Ok(create(cx, host, group, plan).await?)
}

/// Plans the admission of a further partner to a joint group, on the terms that it has now.
pub async fn invite(
    cx: Context<'_>,
    host: &impl Host,
    joint: &Group,
    partner: NewPartner,
    key: Option<&str>,
) -> Result<Issued, Error> {
    cx.require(joint, Operation::PlanVenture)?;
    let mut terms = None;
    if joint.is_federation() {
        coops::require_new_name(cx, joint, &partner.name).await?;
        terms = Some(federation_terms(cx, joint, None).await?);
    } else if !has_partners(joint) {
        return Err(Error::conflict("plan-not-joint"));
    }
    plan_admission(cx, host, joint, partner, terms, key).await
}

/// Plans that a co-op's own group takes over the caller's vote in a federation.
pub async fn pass_vote(
    cx: Context<'_>,
    host: &impl Host,
    federation: &Group,
    key: Option<&str>,
) -> Result<Issued, Error> {
    cx.require(federation, Operation::PlanVenture)?;
    let own =
        coops::own_delegate(cx, federation).ok_or_else(|| Error::forbidden("delegate-only"))?;
    let coop = NewPartner {
        name: own.name.clone(),
        share: Uint128::zero(),
    };
    let terms = federation_terms(cx, federation, Some(own.seat)).await?;
    plan_admission(cx, host, federation, coop, Some(terms), key).await
}

async fn federation_terms(
    cx: Context<'_>,
    federation: &Group,
    delegate: Option<SeatId>,
) -> Result<FederationTerms, Error> {
    let rate = books::accounts::latest_rate(cx, federation, delegate).await?;
    let dues = rate
        .zip(books::denom(cx, federation))
        .map(|(rate, denom)| Dues {
            amount: Coin::new(rate.amount, denom),
            every: rate.every.as_str().to_owned(),
        });
    Ok(FederationTerms { dues, delegate })
}

async fn plan_admission(
    cx: Context<'_>,
    host: &impl Host,
    joint: &Group,
    partner: NewPartner,
    federation: Option<FederationTerms>,
    key: Option<&str>,
) -> Result<Issued, Error> {
    if joint.joint_books().is_none() && !partner.share.is_zero() {
        return Err(Error::conflict("plan-needs-books"));
    }
    let basis = &joint.state.about.charter.charter.weighting.basis;
    let delegate = federation
        .as_ref()
        .and_then(|terms| joint.state.seats.get(terms.delegate?));
    let weight = (*basis == Basis::Fixed).then(|| {
        delegate.map_or_else(|| newcomer_weight(joint, partner.share), |seat| seat.weight)
    });
    let mut plan = Plan {
        denom: joint.joint_books().map(|books| books.denom.clone()),
        votes: match basis {
            Basis::Equal => VentureVotes::Equal,
            Basis::ByMembers => VentureVotes::Members,
            Basis::Fixed | Basis::ByContribution => VentureVotes::Money,
        },
        is_public: cx.profile(joint).privacy != Privacy::Members,
        venture: Some(joint.address().to_owned()),
        federation,
        deadline: TIME_TO_ADMIT.after(cx.now()),
        ..new_plan(cx, joint, Uint128::zero(), vec![partner], key)?
    };
    let usual = joint.state.about.charter.charter.procedures.last();
    let relaying = voting_time::relaying(cx.chain, joint);
    if let Some(round) = usual.and_then(Procedure::round)
        && let Some(period) = voting_time::for_members(round.period, relaying)
    {
        plan.voting_period = period.saturating_add(RELAY_TIME);
    }
    if let Some(newcomer) = plan.partners.last_mut() {
        newcomer.weight = weight;
    }
    if host.lets_ventures_share() && !spans_sites(cx.chain, joint) {
        plan.sharing = founding_sharing_terms(cx, joint).await?;
    }
    create(cx, host, joint, plan).await
}

/// Returns the terms for sharing resources in the plan that formed a venture, even if its founders have left.
async fn founding_sharing_terms(
    cx: Context<'_>,
    joint: &Group,
) -> Result<Option<SharingTerms>, Error> {
    let seats = joint.state.seats.of_groups();
    let partners: Vec<_> = seats.flat_map(|seat| seat.holder.keys()).collect();
    for partner in partners {
        for plan in store::of_group(cx.db, partner, 0).await? {
            if plan.venture.as_deref() == Some(joint.address()) && !plan.is_admission() {
                return Ok(plan.sharing.filter(|_| !plan.crosses_sites()));
            }
        }
    }
    Ok(None)
}

/// Plans that `group` oversees another group, or is overseen by it.
pub async fn start_oversight(
    cx: Context<'_>,
    host: &impl Host,
    group: &Group,
    terms: NewOversight,
    key: Option<&str>,
) -> Result<Issued, Error> {
    cx.require(group, Operation::PlanOversight)?;
    let days = terms.review_days.unwrap_or(USUAL_REVIEW_DAYS);
    let (least, most) = REVIEW_DAYS.into_inner();
    check_range("the number of days to review", days, least, most)?;
    let mut review_period = Seconds::days(days);
    let team = match terms.side {
        OversightSide::Team => INVITER,
        OversightSide::Overseer => {
            check_overseer(group)?;
            review_period = review_period.max(response_time(group));
            INVITER + 1
        }
    };
    let total = terms.small_payments;
    let what = "the total of small payments in the currency's smallest unit";
    check_range(what, total.u128(), 0, MAX_WEIGHT.into())?;
    let small_payments = match books::denom(cx, group) {
        _ if total.is_zero() => None,
        Some(denom) => Some(Coin::new(total, denom)),
        None => return Err(Error::conflict("plan-needs-books")),
    };
    let other = NewPartner {
        name: terms.other,
        share: Uint128::zero(),
    };
    let plan = Plan {
        denom: None,
        small_payments,
        deadline: TIME_TO_ADMIT.after(cx.now()),
        oversight: Some(Oversight {
            team,
            review_period,
            has_funders: terms.funders,
        }),
        ..new_plan(cx, group, Uint128::zero(), vec![other], key)?
    };
    create(cx, host, group, plan).await
}

fn new_plan(
    cx: Context<'_>,
    group: &Group,
    share: Uint128,
    invited: Vec<NewPartner>,
    key: Option<&str>,
) -> Result<Plan, Error> {
    let mut partners = vec![Partner {
        name: group.name().to_owned(),
        share,
        group: Some(group.address().to_owned()),
        ..Partner::default()
    }];
    for NewPartner { name, share } in invited {
        check_name(&name)?;
        partners.push(Partner {
            name: name.trim().to_owned(),
            share,
            ..Partner::default()
        });
    }
    let denom = books::denom(cx, group);
    for partner in &partners {
        check_range(
            "a share in the currency's smallest unit",
            partner.share.u128(),
            0,
            MAX_WEIGHT.into(),
        )?;
        if denom.is_none() && !partner.share.is_zero() {
            return Err(Error::conflict("plan-needs-books"));
        }
    }
    let key = key.map_or_else(random_token, str::to_owned);
    let mut id = id_of(&format!("{} {} {key}", cx.wallet()?, group.address()));
    id.truncate(24);
    Ok(Plan {
        id,
        name: group.name().to_owned(),
        denom,
        votes: VentureVotes::Equal,
        account_holder: 0,
        voting_period: Seconds::days(USUAL_VOTING_DAYS),
        is_public: false,
        partners,
        venture: None,
        created_at: cx.now(),
        deadline: TIME_TO_ANSWER.after(cx.now()),
        cancelled_at: None,
        oversight: None,
        small_payments: None,
        original: None,
        sharing: None,
        federation: None,
    })
}

async fn create(
    cx: Context<'_>,
    host: &impl Host,
    group: &Group,
    plan: Plan,
) -> Result<Issued, Error> {
    if let Some(plan) = store::by_id(cx.db, &plan.id).await? {
        return Ok(Issued {
            plan,
            links: Vec::new(),
        });
    }
    if !host.relays_for(group.address()) {
        return Err(Error::forbidden("plan-other-host"));
    }
    check_ready(group)?;
    let since = cx.now().saturating_sub(QUOTA_PERIOD.0);
    let mut recent = store::of_group(cx.db, group.address(), since).await?;
    recent.retain(|earlier| earlier.inviter() == group.address() && earlier.created_at >= since);
    // One delegate must not use up the quota of the other co-ops.
    recent.retain(|earlier| earlier.delegate() == plan.delegate());
    if recent.len() >= MAX_PLANS {
        let detail = detail!(
            "too-many-plans",
            limit = MAX_PLANS,
            period = QUOTA_PERIOD,
            count = recent.len()
        );
        return Err(Error::new(429, "plan-quota").because(detail));
    }
    let invited = 1..plan.partners.len();
    issue(cx, host, None, plan, invited).await
}

/// Gives a vote for each whole unit of the currency, or for each cent if a share has cents.
fn weigh_by_shares(words: &Words, plan: &mut Plan) -> Result<(), Error> {
    let decimals = words.decimals(plan.denom.as_deref().unwrap_or_default());
    let whole = 10_u128.pow(u32::try_from(decimals).unwrap_or_default());
    let are_whole = plan
        .partners
        .iter()
        .all(|partner| partner.share.u128() % whole == 0);
    let unit = if are_whole { whole } else { 1 };
    for partner in &mut plan.partners {
        if partner.share.is_zero() {
            return Err(Error::invalid("plan-needs-shares"));
        }
        partner.weight = u64::try_from(partner.share.u128() / unit).ok();
    }
    Ok(())
}

/// Gives a newcomer as many votes for its money as the partners have for theirs, and at least one.
fn newcomer_weight(joint: &Group, share: Uint128) -> u64 {
    let votes: u128 = joint
        .state
        .seats
        .held()
        .map(|seat| u128::from(seat.weight))
        .sum();
    let money = joint.joint_books().map_or(0, |books| {
        let paid = books.partners.iter().map(|partner| partner.paid_in);
        let due = books
            .due
            .iter()
            .filter_map(|due| Uint128::try_from(due.entry.amount.amount).ok());
        paid.chain(due)
            .fold(Uint128::zero(), Uint128::saturating_add)
            .u128()
    });
    let weight = share
        .u128()
        .saturating_mul(votes)
        .checked_div(money)
        .unwrap_or(1);
    u64::try_from(weight)
        .unwrap_or(MAX_WEIGHT)
        .clamp(1, MAX_WEIGHT)
}

fn check_name(name: &str) -> Result<(), Error> {
    match name_fault(&Words::default(), name) {
        Some(fault) => {
            let start: String = name.chars().take(MAX_NAME).collect();
            Err(Error::invalid("plan-terms").because(format!("the name {start:?}: {fault}")))
        }
        None => Ok(()),
    }
}

fn check_range<T: Copy + PartialOrd + std::fmt::Display>(
    what: &str,
    value: T,
    least: T,
    most: T,
) -> Result<(), Error> {
    if !(least..=most).contains(&value) {
        return Err(Error::invalid("plan-terms").because(detail!(
            "term-out-of-range",
            what,
            least,
            most,
            value
        )));
    }
    Ok(())
}
