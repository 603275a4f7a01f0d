//! Partners' links. A link works once, expires and can be revoked, and only the hash of its secret is stored.

use std::ops::Range;

use folkmoot_api::joint_books::VentureStage;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_protocol::reader::Feature;
use folkmoot_protocol::site_api::ventures::{PartnerLink, PartnerLinkChange, PlanStage};

use super::access::{self, own_numbers, require_inviter};
use super::forwarding::answer as forwarded;
use super::host::Host;
use super::pairing::record::Pairing;
use super::pairing::site::split_link;
use super::pairing::{exchange, invited};
use super::progress::Progress;
use super::{creation, oversight};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::with_partners_at;
use crate::base::permissions::Operation;
use crate::base::secret::{id_of, random_token};
use crate::books;
use crate::governance::founding::links as founder_links;
use crate::links::ventures::plan::{INVITER, Issued, LINK_LIFETIME, MAX_INVITED, Plan};
use crate::links::ventures::store;

/// The most links for one partner. Each may be mailed, and may allow creating a group.
const MAX_LINKS: u32 = 5;

/// A plan, as the holder of one link sees it.
pub struct Invitation {
    pub plan: Plan,
    pub number: usize,
    pub expires: u64,
    /// Whether a group of the caller's has answered the link.
    pub is_answered: bool,
}

/// Makes links for some partners, and stores the plan.
pub(super) async fn issue(
    cx: Context<'_>,
    host: &impl Host,
    before: Option<&Plan>,
    mut plan: Plan,
    numbers: Range<usize>,
) -> Result<Issued, Error> {
    let expires = LINK_LIFETIME.after(cx.now()).min(plan.deadline);
    let mut links = Vec::new();
    let mut secrets = Vec::new();
    for (number, partner) in plan.partners.iter_mut().enumerate() {
        if !numbers.contains(&number) {
            continue;
        }
        if partner.links_issued >= MAX_LINKS {
            let detail = detail!("too-many-links", limit = MAX_LINKS);
            return Err(Error::new(429, "plan-quota").because(detail));
        }
        let secret = random_token();
        partner.link_hash = id_of(&secret);
        partner.link_expires = expires;
        partner.links_issued += 1;
        links.push(PartnerLink {
            partner: number,
            name: partner.name.clone(),
            link: format!("{}/partner/{secret}", host.origin()),
            expires,
        });
        secrets.push(secret);
    }
    store::save(cx.db, before, &plan).await?;
    if host.lets_partners_found() {
        let label = format!("a partner of {}", plan.name_of(cx.chain, INVITER));
        for secret in &secrets {
            founder_links::grant(cx.db, secret, &label, LINK_LIFETIME.after(cx.clock)).await?;
        }
    }
    Ok(Issued { plan, links })
}

fn unknown() -> Error {
    Error::missing("partner-link-unknown")
}

/// Returns a link's plan and the invited partner's number, even if the link has been used.
pub(super) async fn find(cx: Context<'_>, secret: &str) -> Result<(Plan, usize), Error> {
    let link_hash = id_of(secret);
    if let Some(found) = store::by_link(cx.db, &link_hash).await? {
        return Ok(found);
    }
    let opened = Pairing::load(cx.db, &link_hash).await?;
    let opened = opened.filter(|pairing| pairing.invited.is_some());
    invited::plan_of(cx, &opened.ok_or_else(unknown)?).await
}

/// Looks up a link without using it. The caller needn't be signed in.
pub async fn invitation(cx: Context<'_>, secret: &str) -> Result<Invitation, Error> {
    let (plan, number) = match forwarded::find(cx, secret).await? {
        Some(found) => found,
        None => find(cx, secret).await?,
    };
    let expires = plan.partners.get(number).ok_or_else(unknown)?.link_expires;
    let is_answered = own_numbers(cx, &plan).contains(&number);
    if !is_answered {
        if plan.address_of(number).is_some() {
            return Err(Error::new(410, "partner-link-used"));
        }
        if plan.cancelled_at.is_some() {
            return Err(Error::new(410, "plan-ended"));
        }
        if expires <= cx.now() {
            return Err(Error::new(410, "partner-link-expired"));
        }
    }
    Ok(Invitation {
        plan,
        number,
        expires,
        is_answered,
    })
}

/// Makes a link of another site work on this one, and returns its secret. [`invitation`] then has its terms, or fails with
/// `pairing-waiting` until the sites have reached each other.
pub async fn open_link<H: Host>(cx: Context<'_>, host: &H, link: &str) -> Result<String, H::Error> {
    let (site, secret) = split_link(link)?;
    let is_own = site == host.origin() || store::by_link(cx.db, &id_of(&secret)).await?.is_some();
    if !is_own {
        invited::start(cx, host, site, &secret).await?;
        call_inviter(cx, host, &secret).await;
    }
    Ok(secret)
}

/// If this call fails, the site calls again later, or is called.
async fn call_inviter(cx: Context<'_>, host: &impl Host, secret: &str) {
    drop(exchange::call_site(cx, host, &id_of(secret)).await);
    host.wake_pairings();
}

/// Refuses a group that couldn't carry out a decision to join.
pub fn check_ready(group: &Group) -> Result<(), Error> {
    if group.remote().is_some() {
        return Err(Error::forbidden("plan-other-host"));
    }
    if !group.has(Feature::JoiningWithShare) {
        return Err(Error::conflict("plan-needs-upgrade"));
    }
    match group.joint_books().map(|books| books.stage) {
        None | Some(VentureStage::Running {}) => Ok(()),
        Some(_) => Err(Error::conflict("plan-partner-not-running")),
    }
}

/// Checks that a group could become a partner in a plan.
pub fn check_partner(cx: Context<'_>, plan: &Plan, group: &Group) -> Result<(), Error> {
    let is_related = plan.venture_in(cx.chain).is_some_and(|joint| {
        let below = with_partners_at(cx.chain, group, cx.now());
        plan.has_seated(joint, group.address())
            || below
                .iter()
                .any(|partner| partner.address() == joint.address())
    });
    if is_related || plan.number_of(group.address()).is_some() {
        return Err(Error::conflict("plan-already-partner"));
    }
    cx.require_active(plan.inviter())?;
    // The group's own site checks that it is ready.
    if plan.oversight.is_some() || !access::takes_forwarded_answers(group) {
        check_ready(group)?;
    }
    oversight::check_answer(cx, plan, group)?;
    if plan.denom.is_some() && group.budget().is_some() {
        return Err(Error::conflict("plan-committee"));
    }
    let own = books::denom(cx, group);
    if plan.denom.is_some() && own != plan.denom {
        let currency = |denom: &Option<String>| {
            denom
                .as_deref()
                .map_or_else(|| "none".to_owned(), |denom| cx.words.denomination(denom))
        };
        let detail = detail!(
            "venture-currency-differs",
            theirs = currency(&plan.denom),
            own = currency(&own)
        );
        return Err(Error::conflict("plan-currency").because(detail));
    }
    Ok(())
}

/// Uses a link for one of the caller's groups. The last answer creates the venture. The same group can repeat its answer.
pub async fn accept<H: Host>(
    cx: Context<'_>,
    host: &H,
    group: &Group,
    secret: &str,
) -> Result<Plan, H::Error> {
    cx.require(group, Operation::AgreeToPlan)?;
    Box::pin(answer(cx, host, group, secret)).await
}

/// Like [`accept`], without checking the caller.
pub(super) async fn answer<H: Host>(
    cx: Context<'_>,
    host: &H,
    group: &Group,
    secret: &str,
) -> Result<Plan, H::Error> {
    let Invitation {
        plan: before,
        number,
        ..
    } = invitation(cx, secret).await?;
    let mut plan = before.clone();
    match before.address_of(number) {
        Some(answered) if answered == group.address() => {}
        Some(_) => return Err(Error::new(410, "partner-link-used").into()),
        None if group.remote().is_some() => {
            check_partner(cx, &plan, group)?;
            return Ok(forwarded::forward(cx, host.origin(), group, secret, &plan, number).await?);
        }
        None if plan.original.is_some() => {
            check_partner(cx, &plan, group)?;
            invited::answer(cx, group, secret, plan).await?;
            call_inviter(cx, host, secret).await;
            let (plan, _) = find(cx, secret).await?;
            return Ok(plan);
        }
        None => {
            plan = record_answer(cx, group, secret).await?;
            founder_links::withdraw(cx.db, &id_of(secret)).await?;
            end_earlier_oversight(cx, &plan).await?;
        }
    }
    if Progress::of(&plan, cx.chain).stage == PlanStage::Voting {
        creation::ensure_venture(cx, host, &mut plan).await?;
        host.wake_pairings();
    }
    Ok(plan)
}

/// Tries again if another partner has answered its own link meanwhile.
async fn record_answer(cx: Context<'_>, group: &Group, secret: &str) -> Result<Plan, Error> {
    for _ in 0..MAX_INVITED {
        let Invitation {
            plan: before,
            number,
            ..
        } = invitation(cx, secret).await?;
        check_partner(cx, &before, group)?;
        let mut plan = before.clone();
        let partner = plan
            .partners
            .get_mut(number)
            .filter(|partner| !partner.has_answered());
        let partner = partner.ok_or_else(|| Error::new(410, "partner-link-used"))?;
        partner.group = Some(group.address().to_owned());
        partner.answered_at = Some(cx.now());
        match store::save(cx.db, Some(&before), &plan).await {
            Err(error) if error.code == "plan-changed" => {}
            saved => return saved.map(|()| plan),
        }
    }
    Err(Error::conflict("plan-changed"))
}

/// Ends the unfinished plans for the same oversight, which would otherwise count this plan's votes as their own.
async fn end_earlier_oversight(cx: Context<'_>, plan: &Plan) -> Result<(), Error> {
    let sides = |plan: &Plan| {
        let oversight = plan.oversight?;
        let team = plan.address_of(oversight.team)?.to_owned();
        Some((team, plan.address_of(oversight.overseer())?.to_owned()))
    };
    if plan.oversight.is_none() {
        return Ok(());
    }
    for earlier in store::of_group(cx.db, plan.inviter(), 0).await? {
        if earlier.id == plan.id || earlier.cancelled_at.is_some() || sides(&earlier) != sides(plan)
        {
            continue;
        }
        let progress = Progress::of(&earlier, cx.chain);
        if progress.stage != PlanStage::Started {
            let ended = Plan {
                cancelled_at: Some(progress.ended_at.unwrap_or(cx.now())),
                ..earlier.clone()
            };
            store::save(cx.db, Some(&earlier), &ended).await?;
        }
    }
    Ok(())
}

/// Replaces or revokes a partner's link, and discards its answer. This is possible until every partner has answered.
pub async fn change_link(
    cx: Context<'_>,
    host: &impl Host,
    id: &str,
    change: PartnerLinkChange,
) -> Result<Issued, Error> {
    let before = access::plan(cx, id).await?;
    require_inviter(cx, &before)?;
    if Progress::of(&before, cx.chain).stage != PlanStage::Inviting {
        return Err(Error::conflict("plan-partners-fixed"));
    }
    let mut plan = before.clone();
    let number = change.partner;
    let Some(partner) = plan.partners.get_mut(number).filter(|_| number != INVITER) else {
        let detail = detail!(
            "partner-number-out-of-range",
            last = before.partners.len() - 1,
            number
        );
        return Err(Error::invalid("plan-terms").because(detail));
    };
    let old_hash = std::mem::take(&mut partner.link_hash);
    partner.link_expires = 0;
    partner.group = None;
    partner.remote = None;
    partner.answered_at = None;
    let renewed = if change.revoke {
        0..0
    } else {
        number..number + 1
    };
    let issued = issue(cx, host, Some(&before), plan, renewed).await?;
    founder_links::withdraw(cx.db, &old_hash).await?;
    Ok(issued)
}

/// Ends a plan and its links. A share that a partner has approved returns to it at the deadline, or when it withdraws.
pub async fn cancel(cx: Context<'_>, id: &str) -> Result<Plan, Error> {
    let before = access::plan(cx, id).await?;
    require_inviter(cx, &before)?;
    if !Progress::of(&before, cx.chain).can_cancel() {
        return Err(Error::conflict("plan-put-to-vote"));
    }
    let plan = Plan {
        cancelled_at: Some(cx.now()),
        ..before.clone()
    };
    store::save(cx.db, Some(&before), &plan).await?;
    for partner in &plan.partners {
        founder_links::withdraw(cx.db, &partner.link_hash).await?;
    }
    Ok(plan)
}
