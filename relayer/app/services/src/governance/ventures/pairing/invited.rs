//! The invited site's part: it opens a link, answers it, and keeps its copy of the plan up to date.

use folkmoot_api::joint_books::JointBooks;
use folkmoot_journal::Group;
use folkmoot_protocol::links::proxy::msg::ProxyQuery;
use folkmoot_protocol::links::{LinkKind, Terms};
use folkmoot_protocol::site_api::ventures::{OversightSide, PartnerState, PlanStage};
use folkmoot_rules::Seconds;

use super::record::{AFTERMATH, Answered, Invited, Pairing, Received};
use super::site::{check_allowed, explain, links_of, origin_of};
use super::wire::{Answer, Body, Closure, Heard, Invitation, MAX_PERIOD, Offer, Reply, Status};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::secret::{id_of, random_token};
use crate::governance::ventures::host::Host;
use crate::governance::ventures::progress::Progress;
use crate::governance::ventures::{access, creation};
use crate::links::oversight_rules::response_time;
use crate::links::ventures::plan::{
    INVITER, LINK_LIFETIME, Original, Partner, Plan, PlanKind, Remote, RemoteLink,
};
use crate::links::ventures::store;

/// Records that a voting member wants to answer a link of another site. Opening the same link again changes nothing.
pub async fn start(
    cx: Context<'_>,
    host: &impl Host,
    site: String,
    secret: &str,
) -> Result<(), Error> {
    cx.wallet()?;
    let group = access::own_groups(cx)
        .into_iter()
        .filter(|group| cx.may(group, Operation::PairWithSite))
        .map(Group::address)
        .find(|group| host.relays_for(group));
    let group = group.ok_or_else(|| Error::forbidden("plan-voters-only"))?;
    start_for(cx, group, site, secret).await
}

/// Like [`start`], without a caller. The pairing counts towards this group's quota.
pub(crate) async fn start_for(
    cx: Context<'_>,
    group: &str,
    site: String,
    secret: &str,
) -> Result<(), Error> {
    check_allowed(cx, &site)?;
    let link = id_of(secret);
    let before = Pairing::load(cx.db, &link).await?;
    let is_kept = |before: &Pairing| {
        before.closure.is_none() && (before.site == site || before.answered().is_some())
    };
    if !before.as_ref().is_some_and(is_kept) {
        let pairing = Pairing {
            invited: Some(Invited::default()),
            ..Pairing::start(cx, before.as_ref(), link, site, group).await?
        };
        pairing.save(cx.db, before.as_ref()).await?;
    }
    Ok(())
}

/// Returns the plan of a link that has been opened here, with the invited group's number.
pub(crate) async fn plan_of(cx: Context<'_>, pairing: &Pairing) -> Result<(Plan, usize), Error> {
    if let Some(closure) = pairing.closure {
        return Err(closure.into());
    }
    let received = pairing.received();
    let received = received.ok_or_else(|| Error::conflict("pairing-waiting"))?;
    let stored = match pairing.answered() {
        Some(answered) => store::by_id(cx.db, &answered.plan).await?,
        None => None,
    };
    let plan = stored.unwrap_or_else(|| copy(cx, &pairing.site, &received.offer, &received.status));
    Ok((plan, received.offer.number))
}

/// The copy has no address of the other chain, because a group here could have the same one.
pub fn copy(cx: Context<'_>, site: &str, offer: &Offer, status: &Status) -> Plan {
    let expires = offer.expires.min(LINK_LIFETIME.after(cx.now()));
    let partners = offer.places.iter().map(|place| Partner {
        name: place.name.clone(),
        share: place.share,
        weight: place.weight,
        link_expires: expires,
        ..Partner::default()
    });
    let mut plan = Plan {
        id: String::new(),
        name: offer.name.clone(),
        denom: offer.denom.clone(),
        votes: offer.votes,
        account_holder: offer.account_holder,
        voting_period: offer.voting_period,
        is_public: offer.is_public,
        partners: partners.collect(),
        venture: None,
        created_at: cx.now(),
        deadline: expires,
        cancelled_at: None,
        oversight: offer.oversight,
        small_payments: offer.small_payments.clone(),
        sharing: None,
        federation: status.federation.clone(),
        original: Some(Original {
            kind: offer.kind,
            number: offer.number,
            stage: PlanStage::Inviting,
            since: cx.now(),
            is_our_turn: false,
            earlier: Vec::new(),
            holder: None,
            fraction: None,
            forwarded: None,
        }),
    };
    update(cx, &mut plan, site, status);
    plan
}

/// Copies what the inviting site reports about the plan and the other partners.
pub fn update(cx: Context<'_>, plan: &mut Plan, site: &str, status: &Status) {
    if plan.link_with(INVITER).is_some() {
        plan.deadline = status.deadline.min(MAX_PERIOD.after(plan.created_at));
    }
    // The members can now vote, and the check of joint payments relies on the sites and sizes that they saw.
    let is_fixed = plan.has_proxies();
    let Some(original) = &mut plan.original else {
        return;
    };
    if original.stage != status.stage {
        original.stage = status.stage;
        original.since = cx.now();
    }
    original.earlier.clone_from(&status.earlier);
    original.holder.clone_from(&status.holder);
    original.fraction = status.fraction.or(original.fraction);
    let partners = plan.partners.iter_mut().zip(&status.partners);
    for (number, (partner, reported)) in partners.enumerate() {
        if number == original.number {
            original.is_our_turn = reported.state != PartnerState::Waiting;
            continue;
        }
        let known = partner.remote.take();
        let unchanged = known.as_ref().filter(|known| known.state == reported.state);
        let since = unchanged.map_or(cx.now(), |known| known.since);
        let group = reported.group.as_ref();
        let fixed = known.clone().filter(|_| is_fixed);
        if let Some(fixed) = fixed {
            partner.remote = Some(Remote {
                state: reported.state,
                since,
                ..fixed
            });
            continue;
        }
        if group.is_none() && number != INVITER {
            continue;
        }
        let reported_site = group.filter(|_| number != INVITER).map(|group| &group.site);
        partner.remote = Some(Remote {
            name: group.map_or(&partner.name, |group| &group.name).clone(),
            site: reported_site.map_or(site, String::as_str).to_owned(),
            members: group.map_or(0, |group| group.members),
            state: reported.state,
            since,
            link: known.and_then(|known| known.link),
        });
    }
}

/// The salt commits the proxy's address, and so the fingerprint, to the offer.
fn salt(plan_id: &str, offer: &Offer) -> String {
    id_of(&format!("invited {plan_id} {}", offer.hash()))
}

/// Answers for a group, and stores the copy of the plan.
pub async fn answer(
    cx: Context<'_>,
    group: &Group,
    secret: &str,
    mut plan: Plan,
) -> Result<Plan, Error> {
    let before = Pairing::load(cx.db, &id_of(secret)).await?;
    let before = before.filter(|before| before.answered().is_none());
    let before = before.ok_or(Closure::Used)?;
    let offer = &before.received().ok_or(Closure::Unknown)?.offer;
    check_allowed(cx, &before.site)?;
    plan.id = random_token();
    let salt = salt(&plan.id, offer);
    let party = links_of(cx)?
        .party(group.address(), group.name(), salt.as_bytes())
        .await;
    let answer = Answer {
        offer: offer.hash(),
        party: party.map_err(explain)?,
        members: group.state.about.group.core_seats,
        period: match plan.side_of(offer.number) {
            Some(OversightSide::Overseer) => response_time(group),
            _ => creation::lead_time(group),
        },
        time_to_decide: creation::time_to_decide(group),
    };
    if let Some(partner) = plan.partners.get_mut(offer.number) {
        partner.group = Some(group.address().to_owned());
        partner.answered_at = Some(cx.now());
    }
    let mut pairing = before.clone();
    pairing.until = AFTERMATH.after(plan.deadline);
    pairing.invited.get_or_insert_default().answered = Some(Answered {
        plan: plan.id.clone(),
        answer,
        secret: Some(secret.to_owned()),
    });
    save(cx, &before, &pairing, None, Some(&plan)).await?;
    Ok(plan)
}

async fn save(
    cx: Context<'_>,
    pairing_before: &Pairing,
    pairing: &Pairing,
    plan_before: Option<&Plan>,
    plan: Option<&Plan>,
) -> Result<(), Error> {
    let mut transaction = cx.db.begin_write().await?;
    pairing
        .save_in(transaction.connection(), Some(pairing_before))
        .await?;
    if let Some(plan) = plan {
        store::save_in(transaction.connection(), plan_before, plan).await?;
    }
    Ok(transaction.commit().await?)
}

async fn stored_plan(cx: Context<'_>, pairing: &Pairing) -> Result<Option<Plan>, Error> {
    match pairing.answered() {
        Some(answered) => Ok(store::by_id(cx.db, &answered.plan).await?),
        None => Ok(None),
    }
}

/// Returns this site's note.
pub async fn note(cx: Context<'_>, pairing: &Pairing) -> Result<Body, Error> {
    let plan = stored_plan(cx, pairing).await?;
    let answered = pairing.answered();
    let (Some(plan), Some(answered), Some(received)) = (plan, answered, pairing.received()) else {
        return Ok(Body::Request {});
    };
    let state = match pairing.closure {
        Some(_) => Some(PartnerState::Refused),
        None => Progress::of(&plan, cx.chain).state_of(received.offer.number),
    };
    Ok(Body::Reply(Box::new(Reply {
        secret: answered.secret.clone(),
        answer: answered.answer.clone(),
        state: state.unwrap_or(PartnerState::Waiting),
    })))
}

/// Takes in a note from the inviting site. Returns the pairing as it is then.
pub async fn hear(cx: Context<'_>, before: &Pairing, heard: &Heard) -> Result<Pairing, Error> {
    let known = before.received();
    if known.is_some_and(|known| known.signer != heard.signer) {
        return Err(Closure::Unknown.into());
    }
    if before.closure.is_some() || known.is_some_and(|known| heard.time < known.time) {
        return Ok(before.clone());
    }
    let invitation = match &heard.body {
        Body::Invitation(invitation) => invitation,
        Body::Closed(closure) => return close(cx, before, *closure).await,
        Body::Request {} | Body::Reply(_) => return Err(Closure::Unknown.into()),
    };
    if heard.site != before.site || known.is_some_and(|known| known.offer != invitation.offer) {
        return close(cx, before, Closure::Mismatch).await;
    }
    let mut pairing = before.clone();
    let plan_before = stored_plan(cx, before).await?;
    let mut plan = plan_before.clone();
    let invited = pairing.invited.get_or_insert_default();
    if let (Some(plan), Some(answered)) = (&mut plan, &mut invited.answered) {
        if !confirm(plan, answered, heard, invitation) {
            return close(cx, before, Closure::Mismatch).await;
        }
        update(cx, plan, &before.site, &invitation.status);
        pairing.until = if invitation.status.is_final() {
            0
        } else {
            AFTERMATH.after(plan.deadline)
        };
    }
    if plan == plan_before && known.is_some_and(|known| known.status == invitation.status) {
        return Ok(before.clone());
    }
    invited.received = Some(Received {
        signer: heard.signer.clone(),
        time: heard.time,
        offer: invitation.offer.clone(),
        status: invitation.status.clone(),
    });
    save(cx, before, &pairing, plan_before.as_ref(), plan.as_ref()).await?;
    Ok(pairing)
}

/// Records the terms, if the note has them. Returns false if they aren't what the group answered.
fn confirm(
    plan: &mut Plan,
    answered: &mut Answered,
    heard: &Heard,
    invitation: &Invitation,
) -> bool {
    let Some(terms) = &invitation.terms else {
        return true;
    };
    if let Some(link) = plan.link_with(INVITER) {
        return link.terms == *terms;
    }
    let side = plan.side_of(invitation.offer.number);
    let link = RemoteLink {
        terms: terms.clone(),
        is_upper: side == Some(OversightSide::Overseer),
        salt: salt(&plan.id, &invitation.offer),
        signer: heard.signer.clone(),
        heard_at: heard.time,
        time_to_decide: Seconds::ZERO,
        is_ready: false,
    };
    let is_their_site = origin_of(&link.partner().url).is_ok_and(|site| site == heard.site);
    if !is_their_site || !fits(terms, side, &answered.answer, &invitation.offer) {
        return false;
    }
    answered.secret = None;
    let proxy = link.proxy().to_owned();
    let kind = plan.kind();
    if kind != PlanKind::Oversight {
        plan.venture = Some(proxy.clone());
    }
    if let Some(inviter) = plan.partners.get_mut(INVITER) {
        inviter.group = (kind != PlanKind::Venture).then_some(proxy);
        if let Some(remote) = &mut inviter.remote {
            remote.link = Some(link);
        }
    }
    true
}

fn fits(terms: &Terms, side: Option<OversightSide>, answer: &Answer, offer: &Offer) -> bool {
    let is_as_answered = match side {
        None => {
            terms.kind == LinkKind::Membership
                && terms.upper.name == offer.name
                && terms.lower == answer.party
                && terms.period == answer.period
        }
        Some(OversightSide::Overseer) => {
            terms.kind == LinkKind::Oversight
                && terms.upper == answer.party
                && terms.period == answer.period
        }
        // The oversight group sets its response time, which the team reads in the plan's terms.
        Some(OversightSide::Team) => {
            terms.kind == LinkKind::Oversight && terms.lower == answer.party
        }
    };
    is_as_answered && terms.check().is_ok()
}

/// Ends the pairing, and calls off the copy of the plan unless it has started.
pub async fn close(cx: Context<'_>, before: &Pairing, closure: Closure) -> Result<Pairing, Error> {
    let plan_before = stored_plan(cx, before).await?;
    let mut plan = plan_before.clone();
    if let Some(plan) = &mut plan {
        plan.cancelled_at.get_or_insert(cx.now());
    }
    let mut pairing = Pairing {
        closure: Some(closure),
        until: 0,
        ..before.clone()
    };
    if let Some(answered) = &mut pairing.invited.get_or_insert_default().answered {
        answered.secret = None;
    }
    save(cx, before, &pairing, plan_before.as_ref(), plan.as_ref()).await?;
    Ok(pairing)
}

/// Creates the proxy once the partners are fixed, and notes when the group can vote on the link.
pub async fn prepare(cx: Context<'_>, host: &impl Host, pairing: &Pairing) -> Result<(), Error> {
    let Some(before) = stored_plan(cx, pairing).await? else {
        return Ok(());
    };
    let (Some(link), Some(original)) = (before.link_with(INVITER), &before.original) else {
        return Ok(());
    };
    if link.is_ready || Progress::of(&before, cx.chain).stage != PlanStage::Voting {
        return Ok(());
    }
    let created = links_of(cx)?
        .create(&link.terms, link.salt.as_bytes())
        .await;
    created.map_err(explain)?;
    if before.denom.is_some() {
        // A share can't be paid until the joint group's signed books have arrived, and ask for it.
        let Some(books) = joint_books(host, link).await else {
            return Ok(());
        };
        let number = original.number;
        let is_holder = before.address_of(number) == Some(books.account_holder.as_str());
        if before.denom.as_ref() != Some(&books.denom)
            || is_holder != (before.account_holder == number)
        {
            return close(cx, pairing, Closure::Mismatch).await.map(drop);
        }
        let requested = books.partners.first().map(|own| own.requested);
        let share = before.partners.get(number).map(|own| own.share);
        if requested.unwrap_or_default() != share.unwrap_or_default() {
            return Ok(());
        }
    }
    let mut plan = before.clone();
    plan.mark_ready(INVITER);
    store::save(cx.db, Some(&before), &plan).await
}

async fn joint_books(host: &impl Host, link: &RemoteLink) -> Option<JointBooks> {
    let query = ProxyQuery::JointBooks {};
    host.chain().smart(link.proxy(), &query).await.ok()
}
